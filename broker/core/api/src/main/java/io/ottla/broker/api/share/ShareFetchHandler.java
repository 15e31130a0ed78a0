package io.ottla.broker.api.share;

import io.ottla.broker.data.share.SharePartitions;
import io.ottla.broker.data.share.session.ShareSession;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ShareFetchRequest;
import io.ottla.wire.message.ShareFetchResponse;
import java.util.Optional;

/**
 * ShareFetch, versions 1 and 2: sessions, acknowledgements, both acquire modes (KIP-1206) and renewals (KIP-1222). Only
 * a partition's leader delivers its records.
 */
final class ShareFetchHandler implements ApiHandler<ShareFetchRequest, ShareFetchResponse> {
    private final SharePartitions shares;
    private final ClientQuotas quotas;
    private final int maxBytes;

    /** @param maxBytes {@code fetch.max.bytes}: the most that one response contains */
    ShareFetchHandler(SharePartitions shares, ClientQuotas quotas, int maxBytes) {
        this.shares = shares;
        this.quotas = quotas;
        this.maxBytes = maxBytes;
    }

    @Override
    public ApiKey key() {
        return ApiKey.SHARE_FETCH;
    }

    private ShareCall call(RequestContext context, ShareFetchRequest request) {
        return new ShareCall(
                shares, context, request.groupId(), request.memberId(), request.shareSessionEpoch(), shares.view());
    }

    @Override
    public Permit<ShareFetchRequest, ShareFetchResponse> permit(RequestContext context, ShareFetchRequest request) {
        return call(context, request).permit();
    }

    @Override
    public ErrorCode refusal(RequestContext context, ShareFetchRequest request) {
        ErrorCode error = call(context, request).refusal();
        // A renewed lock could run out again while its request waits for records.
        boolean fetches = request.maxBytes() != 0
                || request.minBytes() != 0
                || request.maxRecords() != 0
                || request.maxWaitMs() != 0;
        return error == ErrorCode.NONE && request.isRenewAck() && fetches ? ErrorCode.INVALID_REQUEST : error;
    }

    @Override
    public void handle(RequestContext context, ShareFetchRequest request, Responder<ShareFetchResponse> responder) {
        if (request.shareSessionEpoch() == ShareSession.FIRST_EPOCH) {
            shares.endSessionsWith(context.connection());
        }
        ShareCall call = call(context, request);
        new ShareFetchSteps(call, request, quotas.ofReader(context), maxBytes, responder).start();
    }

    @Override
    public Optional<ShareFetchResponse> failure(RequestContext context, ShareFetchRequest request, ErrorCode error) {
        return Optional.of(ShareFetchAnswer.refusal(error));
    }
}
