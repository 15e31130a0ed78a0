package io.ottla.broker.data.partition;

import io.ottla.controller.decide.TopicNames;

/**
 * The topics in which coordinators store their state. Clients may read them, but not delete their records. Only clients
 * with the client id of Kafka's administration tools may write to them. A request for their metadata does not create
 * them.
 */
public final class InternalTopics {
    private InternalTopics() {}

    /** False for these topics, and for the one in which Kafka lists remote segments. */
    static boolean mayBeTiered(String topic) {
        return !TopicNames.isKeptByBrokers(topic);
    }

    public static boolean contains(String topic) {
        return TopicNames.isInternal(topic);
    }
}
