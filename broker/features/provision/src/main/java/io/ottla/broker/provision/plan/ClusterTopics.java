package io.ottla.broker.provision.plan;

import io.ottla.controller.decide.TopicNames;

/** The topics that belong to the cluster, and not to an application. */
public final class ClusterTopics {
    private static final String SCHEMAS = "_schemas";

    private ClusterTopics() {}

    /**
     * True for the topics of the coordinators, of remote segments and of the schema registry. Neither the console nor a
     * short command deletes such a topic, empties it, or adds partitions to it.
     */
    public static boolean holdsState(String name) {
        return TopicNames.isKeptByBrokers(name) || name.equals(SCHEMAS);
    }
}
