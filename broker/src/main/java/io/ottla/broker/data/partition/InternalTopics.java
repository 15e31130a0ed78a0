package io.ottla.broker.data.partition;

import java.util.Set;

/**
 * The topics in which coordinators store their state. Clients may read them, but not delete their records. Only clients
 * with the client id of Kafka's administration tools may write to them. A request for their metadata does not create
 * them.
 */
public final class InternalTopics {
    private static final Set<String> NAMES = Set.of("__consumer_offsets", "__transaction_state", "__share_group_state");

    private InternalTopics() {}

    /** False for these topics, and for the one in which Kafka lists remote segments. */
    static boolean mayBeTiered(String topic) {
        return !contains(topic) && !topic.equals("__remote_log_metadata");
    }

    public static boolean contains(String topic) {
        return NAMES.contains(topic);
    }
}
