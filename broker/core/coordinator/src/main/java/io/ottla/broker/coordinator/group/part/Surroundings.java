package io.ottla.broker.coordinator.group.part;

import io.ottla.controller.configdef.ConfigValues;
import java.util.Optional;
import java.util.SortedSet;

/** Shows a {@link GroupPart} the rest of its coordinator: the cluster, and the groups of all types. */
public interface Surroundings {
    /** The topics in the newest cluster image. */
    TopicsView topics();

    /** A hash of these topics, which differs when one of them is created, changed or deleted. */
    long hashOf(SortedSet<String> topicNames);

    ConfigValues brokerValues();

    /** The configuration of a group. Its own settings take precedence over the broker's. */
    ConfigValues valuesOf(String groupId);

    /** The current facts of a group of any type; empty if it does not exist. */
    Optional<GroupFacts> facts(String groupId);

    /** Deletes a group of any type, but not its offsets. The caller must check first that the group is empty. */
    GroupPart.Removal removal(String groupId);

    /** The refusal for a request that has found no group of the {@code wanted} type. */
    default Refusal notFound(String groupId, GroupType wanted) {
        return facts(groupId).isPresent() ? Refusal.otherType(groupId, wanted) : Refusal.noGroup(groupId);
    }
}
