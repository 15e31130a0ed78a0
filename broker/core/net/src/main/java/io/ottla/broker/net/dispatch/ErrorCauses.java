package io.ottla.broker.net.dispatch;

import io.ottla.broker.refusal.Cause;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which errors in responses an operator needs to hear of. These are left out:
 *
 * <ul>
 *   <li>Errors after which a client simply tries again, such as NOT_LEADER_OR_FOLLOWER. A lasting cause of those, such
 *       as a partition without a leader, has a finding of its own.
 *   <li>Steps of the protocol, such as REBALANCE_IN_PROGRESS.
 *   <li>Errors of an administrator's requests, which the administrator's tool shows. The exceptions are missing rights,
 *       policies, errors of the server and the creation of topics, since applications meet those too.
 * </ul>
 */
final class ErrorCauses {
    private static final Set<ApiKey> HEARTBEATS = EnumSet.of(
            ApiKey.HEARTBEAT,
            ApiKey.CONSUMER_GROUP_HEARTBEAT,
            ApiKey.SHARE_GROUP_HEARTBEAT,
            ApiKey.STREAMS_GROUP_HEARTBEAT);

    /** With the heartbeats, these are the requests of producers and consumers. */
    private static final Set<ApiKey> OF_APPLICATIONS = EnumSet.of(
            ApiKey.METADATA,
            ApiKey.PRODUCE,
            ApiKey.FETCH,
            ApiKey.JOIN_GROUP,
            ApiKey.SYNC_GROUP,
            ApiKey.OFFSET_COMMIT,
            ApiKey.SHARE_FETCH,
            ApiKey.SHARE_ACKNOWLEDGE,
            ApiKey.INIT_PRODUCER_ID,
            ApiKey.ADD_PARTITIONS_TO_TXN,
            ApiKey.ADD_OFFSETS_TO_TXN,
            ApiKey.TXN_OFFSET_COMMIT,
            ApiKey.END_TXN);

    /** Healthy clients get these errors, and go on, although the protocol does not mark them as retriable. */
    private static final Set<ErrorCode> STEPS = EnumSet.of(
            ErrorCode.NONE,
            ErrorCode.MEMBER_ID_REQUIRED,
            ErrorCode.REBALANCE_IN_PROGRESS,
            ErrorCode.ILLEGAL_GENERATION,
            ErrorCode.UNKNOWN_MEMBER_ID,
            ErrorCode.FENCED_MEMBER_EPOCH,
            ErrorCode.STALE_MEMBER_EPOCH,
            ErrorCode.GROUP_ID_NOT_FOUND,
            ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
            ErrorCode.DUPLICATE_SEQUENCE_NUMBER,
            ErrorCode.UNKNOWN_PRODUCER_ID,
            ErrorCode.OPERATION_NOT_ATTEMPTED,
            ErrorCode.TRANSACTION_ABORTABLE,
            ErrorCode.INVALID_RECORD_STATE,
            ErrorCode.BROKER_NOT_AVAILABLE,
            ErrorCode.REBOOTSTRAP_REQUIRED,
            ErrorCode.TOPIC_ALREADY_EXISTS);

    private ErrorCauses() {}

    /** Returns empty for an error that an operator need not hear of. */
    static Optional<Cause> of(ApiKey api, ErrorCode error) {
        if (isAboutRights(error)) {
            return Optional.of(Cause.ACL_MISSING);
        }
        if (error == ErrorCode.POLICY_VIOLATION) {
            // A response to Metadata has no room for the reason, so its handler records the refusal itself.
            return api == ApiKey.METADATA ? Optional.empty() : Optional.of(Cause.POLICY);
        }
        if (error == ErrorCode.UNKNOWN_SERVER_ERROR) {
            return Optional.of(Cause.SERVER_ERROR);
        }
        if (api == ApiKey.SASL_HANDSHAKE && error == ErrorCode.ILLEGAL_SASL_STATE) {
            return Optional.of(Cause.LOGIN_UNEXPECTED);
        }
        if (api == ApiKey.CREATE_TOPICS) {
            return Optional.ofNullable(ofCreation(error));
        }
        if (HEARTBEATS.contains(api)) {
            return Optional.ofNullable(ofHeartbeat(error));
        }
        return OF_APPLICATIONS.contains(api) ? Optional.ofNullable(ofApplication(api, error)) : Optional.empty();
    }

    private static boolean isAboutRights(ErrorCode error) {
        return error == ErrorCode.TOPIC_AUTHORIZATION_FAILED
                || error == ErrorCode.GROUP_AUTHORIZATION_FAILED
                || error == ErrorCode.CLUSTER_AUTHORIZATION_FAILED
                || error == ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED
                || error == ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
    }

    private static Cause ofCreation(ErrorCode error) {
        if (error == ErrorCode.INVALID_REPLICATION_FACTOR) {
            return Cause.TOO_FEW_BROKERS;
        }
        return isStep(error) ? null : Cause.TOPIC_INVALID;
    }

    private static Cause ofHeartbeat(ErrorCode error) {
        return switch (error) {
            case UNKNOWN_MEMBER_ID -> Cause.MEMBER_EXPIRED;
            // The group exists, but has another type. For example, a share group has the id.
            case GROUP_ID_NOT_FOUND -> Cause.GROUP_PROTOCOL;
            case UNSUPPORTED_VERSION -> Cause.FEATURE_OFF;
            default -> ofApplication(ApiKey.HEARTBEAT, error);
        };
    }

    private static Cause ofApplication(ApiKey api, ErrorCode error) {
        return switch (error) {
            case UNKNOWN_TOPIC_OR_PARTITION -> Cause.TOPIC_MISSING;
            case INVALID_TOPIC_EXCEPTION -> Cause.TOPIC_INVALID;
            case INVALID_REPLICATION_FACTOR -> Cause.TOO_FEW_BROKERS;
            case RECORD_LIST_TOO_LARGE -> Cause.RECORD_TOO_LARGE;
            // The handler knows more than the response tells, and records these itself.
            case MESSAGE_TOO_LARGE -> null;
            case INCONSISTENT_GROUP_PROTOCOL -> api == ApiKey.JOIN_GROUP ? null : Cause.GROUP_PROTOCOL;
            case INVALID_RECORD -> Cause.RECORD_INVALID;
            // In a fetch, the broker's own log is damaged, which has a finding of its own.
            case CORRUPT_MESSAGE -> api == ApiKey.PRODUCE ? Cause.RECORD_INVALID : null;
            case INVALID_TIMESTAMP -> Cause.TIMESTAMP_INVALID;
            case UNSUPPORTED_COMPRESSION_TYPE, UNSUPPORTED_FOR_MESSAGE_FORMAT -> Cause.CLIENT_TOO_OLD;
            case OFFSET_OUT_OF_RANGE -> Cause.OFFSET_OUT_OF_RANGE;
            case INVALID_SESSION_TIMEOUT -> Cause.SESSION_TIMEOUT;
            case UNSUPPORTED_ASSIGNOR -> Cause.GROUP_PROTOCOL;
            case GROUP_MAX_SIZE_REACHED -> Cause.GROUP_FULL;
            case FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID -> Cause.INSTANCE_ID_TAKEN;
            case INVALID_TRANSACTION_TIMEOUT -> Cause.TRANSACTION_TIMEOUT;
            case PRODUCER_FENCED, INVALID_PRODUCER_EPOCH -> Cause.PRODUCER_FENCED;
            default -> isStep(error) ? null : Cause.OTHER;
        };
    }

    private static boolean isStep(ErrorCode error) {
        return error.isRetriable() || STEPS.contains(error);
    }
}
