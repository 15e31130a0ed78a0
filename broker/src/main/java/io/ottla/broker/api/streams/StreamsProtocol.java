package io.ottla.broker.api.streams;

import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import java.util.function.Supplier;

/**
 * Says whether applications may use streams groups.
 *
 * @param enabled whether {@code group.coordinator.rebalance.protocols} contains {@code streams}
 * @param images supplies the present image, since {@code streams.version} may change at any time
 */
record StreamsProtocol(boolean enabled, Supplier<ClusterImage> images) {
    /** The error for requests of the protocol, or {@link ErrorCode#NONE} if it may be used. */
    ErrorCode refusal() {
        return enabled && images.get().features().hasStreamsGroups() ? ErrorCode.NONE : ErrorCode.UNSUPPORTED_VERSION;
    }
}
