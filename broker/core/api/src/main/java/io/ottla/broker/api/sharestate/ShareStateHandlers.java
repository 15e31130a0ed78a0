package io.ottla.broker.api.sharestate;

import io.ottla.broker.coordinator.share.OwnCoordinators;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.LazyHandler;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import java.util.function.Supplier;

/** The handlers of the share coordinators' APIs. */
public final class ShareStateHandlers {
    private ShareStateHandlers() {}

    /** @param coordinators asked only for requests that are allowed */
    public static List<ApiHandler<?, ?>> of(Supplier<? extends OwnCoordinators> coordinators) {
        return LazyHandler.family(
                () -> ShareStateHandler.all(coordinators),
                ApiKey.INITIALIZE_SHARE_GROUP_STATE,
                ApiKey.READ_SHARE_GROUP_STATE,
                ApiKey.WRITE_SHARE_GROUP_STATE,
                ApiKey.DELETE_SHARE_GROUP_STATE,
                ApiKey.READ_SHARE_GROUP_STATE_SUMMARY);
    }
}
