package io.ottla.broker.api.sharegroup;

import io.ottla.broker.api.TurnedOff;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import java.util.function.Supplier;

/** Says whether the cluster has share groups. {@code share.version} may change at any time. */
final class ShareProtocol {
    private final Supplier<ClusterImage> images;
    private final TurnedOff byFeature =
            new TurnedOff("share groups", "Run: kafka-features upgrade --feature share.version=2");

    ShareProtocol(Supplier<ClusterImage> images) {
        this.images = images;
    }

    /** The error for requests about share groups, or {@link ErrorCode#NONE} if they may be used. */
    ErrorCode refusal() {
        return images.get().features().hasShareGroups() ? ErrorCode.NONE : byFeature.refuse();
    }

    /** Like {@link #refusal()}, for a request that changes one group. */
    ErrorCode refusal(String groupId) {
        ErrorCode refusal = refusal();
        return refusal == ErrorCode.NONE && groupId.isBlank() ? ErrorCode.INVALID_GROUP_ID : refusal;
    }
}
