package io.ottla.broker.observe.console;

import java.util.List;
import java.util.Set;

/** A part of the broker that tells the console about its problems. */
public interface ConditionSource {
    /**
     * Returns the present problems. Any thread may ask, and none may have to wait for a shard or a disk.
     *
     * @param topics the topics that the viewer may see; a condition names and counts no others
     * @param seesCluster whether the viewer may describe the cluster
     */
    List<Condition> conditions(Set<String> topics, boolean seesCluster);
}
