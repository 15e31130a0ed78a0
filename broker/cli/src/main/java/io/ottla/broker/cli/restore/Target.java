package io.ottla.broker.cli.restore;

import io.ottla.wire.io.Uuid;

/**
 * A topic that a restore has created in the cluster.
 *
 * @param isOpen true if producers can write to the topic, so that its groups may have made progress of their own
 */
public record Target(String name, Uuid id, boolean isOpen) {}
