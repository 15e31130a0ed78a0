package io.ottla.broker.api.sharegroup;

import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import java.util.function.Supplier;

/** Says whether the cluster has share groups. {@code share.version} may change at any time. */
record ShareProtocol(Supplier<ClusterImage> images) {
    /** The error for requests about share groups, or {@link ErrorCode#NONE} if they may be used. */
    ErrorCode refusal() {
        return images.get().features().hasShareGroups() ? ErrorCode.NONE : ErrorCode.UNSUPPORTED_VERSION;
    }

    /** Like {@link #refusal()}, for a request that changes one group. */
    ErrorCode refusal(String groupId) {
        ErrorCode refusal = refusal();
        return refusal == ErrorCode.NONE && groupId.isBlank() ? ErrorCode.INVALID_GROUP_ID : refusal;
    }
}
