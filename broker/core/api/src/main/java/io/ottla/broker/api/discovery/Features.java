package io.ottla.broker.api.discovery;

import java.util.SortedMap;

/**
 * The features of the cluster at one moment.
 *
 * @param supported the levels that this node supports, by the feature's name
 * @param finalised the levels that the cluster has agreed on, by the feature's name. Features at level 0 are left out
 * @param epoch the offset of the last metadata record that this node has applied; -1 before the first
 */
public record Features(SortedMap<String, Levels> supported, SortedMap<String, Short> finalised, long epoch) {
    /** A range of levels that includes both ends. */
    public record Levels(short min, short max) {}
}
