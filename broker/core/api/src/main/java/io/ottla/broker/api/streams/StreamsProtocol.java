package io.ottla.broker.api.streams;

import io.ottla.broker.api.TurnedOff;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import java.util.function.Supplier;

/** Says whether applications may use streams groups. */
final class StreamsProtocol {
    private final boolean enabled;
    private final Supplier<ClusterImage> images;
    private final TurnedOff bySetting =
            new TurnedOff("streams groups", "Add streams to group.coordinator.rebalance.protocols on each broker");
    private final TurnedOff byFeature =
            new TurnedOff("streams groups", "Run: kafka-features upgrade --feature streams.version=1");

    /**
     * @param enabled whether {@code group.coordinator.rebalance.protocols} contains {@code streams}
     * @param images supplies the present image, since {@code streams.version} may change at any time
     */
    StreamsProtocol(boolean enabled, Supplier<ClusterImage> images) {
        this.enabled = enabled;
        this.images = images;
    }

    /** The error for requests of the protocol, or {@link ErrorCode#NONE} if it may be used. */
    ErrorCode refusal() {
        if (!enabled) {
            return bySetting.refuse();
        }
        return images.get().features().hasStreamsGroups() ? ErrorCode.NONE : byFeature.refuse();
    }
}
