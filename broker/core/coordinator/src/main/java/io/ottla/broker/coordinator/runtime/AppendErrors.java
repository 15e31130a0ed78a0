package io.ottla.broker.coordinator.runtime;

import io.ottla.wire.api.ErrorCode;

/** Translates the log's append errors into errors that clients of a coordinator understand. */
final class AppendErrors {
    private AppendErrors() {}

    /** The error that clients get when a coordinator ends because of an append error. */
    static ErrorCode ofEndedCoordinator(ErrorCode ofLog) {
        return switch (ofLog) {
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR, FENCED_LEADER_EPOCH -> ErrorCode.NOT_COORDINATOR;
            case UNKNOWN_TOPIC_OR_PARTITION, NOT_ENOUGH_REPLICAS, REQUEST_TIMED_OUT ->
                ErrorCode.COORDINATOR_NOT_AVAILABLE;
            default -> ErrorCode.UNKNOWN_SERVER_ERROR;
        };
    }

    /**
     * Like {@link #ofEndedCoordinator}, but for a coordinator that stays in service. A storage error then means a
     * shortage, such as a full disk, and clients may try again.
     */
    static ErrorCode ofActiveCoordinator(ErrorCode ofLog) {
        return ofLog == ErrorCode.KAFKA_STORAGE_ERROR ? ErrorCode.COORDINATOR_NOT_AVAILABLE : ofEndedCoordinator(ofLog);
    }

    /** Like {@link #ofActiveCoordinator}, but for offsets that are committed in a transaction. */
    static ErrorCode ofTransaction(ErrorCode ofLog) {
        return switch (ofLog) {
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> ErrorCode.INVALID_COMMIT_OFFSET_SIZE;
            case INVALID_PRODUCER_EPOCH, INVALID_TXN_STATE, NOT_COORDINATOR -> ofLog;
            default -> ofActiveCoordinator(ofLog);
        };
    }
}
