package io.ottla.broker.api.group;

import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import java.util.function.Supplier;

/**
 * Says whether groups may use the consumer protocol (KIP-848). If not, clients get UNSUPPORTED_VERSION, as from a
 * cluster without the protocol.
 *
 * @param enabled whether {@code group.coordinator.rebalance.protocols} contains {@code consumer}
 * @param images supplies the present image, since {@code group.version} may change at any time
 */
public record ConsumerProtocol(boolean enabled, Supplier<ClusterImage> images) {
    /** The error for requests of the protocol, or {@link ErrorCode#NONE} if it may be used. */
    public ErrorCode refusal() {
        return enabled && images.get().features().level(FeaturePolicy.GROUP_VERSION) > 0
                ? ErrorCode.NONE
                : ErrorCode.UNSUPPORTED_VERSION;
    }
}
