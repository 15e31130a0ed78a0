package io.ottla.broker.net.dispatch;

import io.ottla.broker.net.Pipeline;
import io.ottla.wire.api.ApiKey;

/** Lists the APIs whose requests overlap on a connection. All others take turns, as all requests do in Kafka. */
final class Pipelines {
    /** Clients send the earlier versions of AddPartitionsToTxn. */
    private static final int FIRST_VERSION_OF_BROKERS = 4;

    private Pipelines() {}

    static Pipeline of(ApiKey key, int version) {
        return switch (key) {
            case PRODUCE -> Pipeline.RECORDS;
            case OFFSET_COMMIT -> Pipeline.COMMITS;
            case ADD_PARTITIONS_TO_TXN -> version >= FIRST_VERSION_OF_BROKERS ? Pipeline.NODES : Pipeline.NONE;
            case WRITE_TXN_MARKERS,
                    INITIALIZE_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE_SUMMARY,
                    WRITE_SHARE_GROUP_STATE,
                    DELETE_SHARE_GROUP_STATE,
                    LOG_REPORTS,
                    ENVELOPE,
                    ALTER_PARTITION,
                    ALLOCATE_PRODUCER_IDS,
                    ASSIGN_REPLICAS_TO_DIRS,
                    BROKER_REGISTRATION,
                    BROKER_HEARTBEAT,
                    CONTROLLER_REGISTRATION,
                    ADD_RAFT_VOTER,
                    REMOVE_RAFT_VOTER,
                    UPDATE_RAFT_VOTER -> Pipeline.NODES;
            default -> Pipeline.NONE;
        };
    }
}
