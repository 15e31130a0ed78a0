package io.ottla.broker.api.sharegroup;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.controller.image.ClusterImage;
import java.util.List;
import java.util.function.Supplier;

/** The handlers of the APIs for the members and the offsets of share groups. */
public final class ShareGroupHandlers {
    private ShareGroupHandlers() {}

    public static List<ApiHandler<?, ?>> of(
            GroupRequests groups, Supplier<ShareStates> states, LogEnds logEnds, Supplier<ClusterImage> images) {
        ShareProtocol protocol = new ShareProtocol(images);
        return List.of(
                new ShareGroupHeartbeatHandler(groups, protocol),
                new ShareGroupDescribeHandler(groups, protocol),
                new DescribeShareGroupOffsetsHandler(groups, protocol, new ShareOffsets(states, logEnds, images)),
                new AlterShareGroupOffsetsHandler(groups, protocol),
                new DeleteShareGroupOffsetsHandler(groups, protocol));
    }
}
