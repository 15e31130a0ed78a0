package io.ottla.broker.coordinator.group.streams.state;

import java.util.Map;

/**
 * The facts, apart from the members, for which a group's epoch stands. If one of them changes, the epoch rises.
 *
 * @param readyTopologyEpoch the topology's epoch if all its topics are in place, else {@link #NOT_READY}
 * @param assignorConfigs the settings that an assignment depends on
 */
public record GroupBasis(long topicsHash, int readyTopologyEpoch, Map<String, String> assignorConfigs) {
    public static final int NOT_READY = -1;
}
