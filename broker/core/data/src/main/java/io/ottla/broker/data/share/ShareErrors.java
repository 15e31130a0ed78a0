package io.ottla.broker.data.share;

import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ErrorCode;

/** The errors of share partitions, as clients get them. */
final class ShareErrors {
    static final ApiError NONE = new ApiError(ErrorCode.NONE, null);

    private ShareErrors() {}

    static ApiError of(ErrorCode error) {
        return new ApiError(error, error.text());
    }

    /** Translates the answer of a share coordinator. Clients know few of its codes. */
    static ApiError of(StateAnswer<?> answer) {
        ErrorCode code = switch (answer.error()) {
            case NONE, COORDINATOR_NOT_AVAILABLE, UNKNOWN_TOPIC_OR_PARTITION -> answer.error();
            case FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH -> ErrorCode.NOT_LEADER_OR_FOLLOWER;
            default -> ErrorCode.UNKNOWN_SERVER_ERROR;
        };
        return new ApiError(code, answer.message());
    }

    /** True if the stored state is gone, or no longer the one that this leader has read. */
    static boolean outdatesLeader(StateAnswer<?> answer) {
        return switch (answer.error()) {
            case FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH, UNKNOWN_TOPIC_OR_PARTITION, INVALID_REQUEST -> true;
            default -> false;
        };
    }
}
