package io.ottla.broker.api.share;

import io.ottla.broker.data.share.SharePartitions;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.LazyHandler;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import java.util.function.Supplier;

/** The handlers of the APIs that deliver records to share groups. They are made at the first request. */
public final class ShareHandlers {
    private ShareHandlers() {}

    /** @param fetchMaxBytes {@code fetch.max.bytes} */
    public static List<ApiHandler<?, ?>> of(Supplier<SharePartitions> shares, ClientQuotas quotas, int fetchMaxBytes) {
        return LazyHandler.family(
                () -> List.of(
                        new ShareFetchHandler(shares.get(), quotas, fetchMaxBytes),
                        new ShareAcknowledgeHandler(shares.get())),
                ApiKey.SHARE_FETCH,
                ApiKey.SHARE_ACKNOWLEDGE);
    }
}
