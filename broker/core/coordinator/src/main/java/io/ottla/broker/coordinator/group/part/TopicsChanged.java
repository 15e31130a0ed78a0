package io.ottla.broker.coordinator.group.part;

import java.util.Set;

/**
 * The cluster's topics have changed. All group coordinators of a broker apply this event.
 *
 * @param topics all topics after the change
 * @param changed the names of topics that were created or deleted, or whose partitions changed. Empty in a
 *     coordinator's first event
 * @param created whether topics were created
 */
public record TopicsChanged(TopicsView topics, Set<String> changed, boolean created) implements GroupEvent.Volatile {}
