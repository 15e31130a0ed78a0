package io.ottla.broker.control.link;

import io.ottla.wire.api.ApiKey;
import java.util.EnumSet;
import java.util.Set;

/** The APIs whose requests brokers may forward to the active controller. */
public final class ForwardedApis {
    /** The APIs that Kafka marks as forwardable. AllocateProducerIds is one of them, although clients do not use it. */
    private static final Set<ApiKey> BY_KAFKA = EnumSet.of(
            ApiKey.CREATE_TOPICS,
            ApiKey.DELETE_TOPICS,
            ApiKey.CREATE_PARTITIONS,
            ApiKey.ELECT_LEADERS,
            ApiKey.ALTER_CONFIGS,
            ApiKey.INCREMENTAL_ALTER_CONFIGS,
            ApiKey.ALTER_PARTITION_REASSIGNMENTS,
            ApiKey.LIST_PARTITION_REASSIGNMENTS,
            ApiKey.ALTER_CLIENT_QUOTAS,
            ApiKey.ALTER_USER_SCRAM_CREDENTIALS,
            ApiKey.CREATE_ACLS,
            ApiKey.DELETE_ACLS,
            ApiKey.CREATE_DELEGATION_TOKEN,
            ApiKey.RENEW_DELEGATION_TOKEN,
            ApiKey.EXPIRE_DELEGATION_TOKEN,
            ApiKey.DESCRIBE_QUORUM,
            ApiKey.UPDATE_FEATURES,
            ApiKey.UNREGISTER_BROKER,
            ApiKey.ALLOCATE_PRODUCER_IDS,
            ApiKey.ADD_RAFT_VOTER,
            ApiKey.REMOVE_RAFT_VOTER,
            ApiKey.UNREGISTER_CONTROLLER);

    private ForwardedApis() {}

    /** Tells if brokers may forward an API's requests. The controller refuses Envelope requests with other APIs. */
    public static boolean isForwarded(ApiKey key) {
        return BY_KAFKA.contains(key);
    }
}
