package io.ottla.broker.api.security;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.SecurityImage.DelegationToken;
import io.ottla.controller.image.TokenKey;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeDelegationTokenRequest;
import io.ottla.wire.message.DescribeDelegationTokenResponse;
import io.ottla.wire.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import io.ottla.wire.message.DescribeDelegationTokenResponse.DescribedDelegationTokenRenewer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * DescribeDelegationToken, versions 1 to 3: lists tokens for logging in, with their secrets (KIP-48). A client sees the
 * tokens that it owns, requested or may renew. ACLs may let it see more tokens.
 */
final class DescribeDelegationTokenHandler
        implements ApiHandler<DescribeDelegationTokenRequest, DescribeDelegationTokenResponse> {
    private static final int FIRST_VERSION_WITH_REQUESTER = 3;

    private final Supplier<ClusterImage> images;
    private final Optional<TokenKey> key;

    /** @param key computes the secrets of tokens; empty if tokens are disabled on this node */
    DescribeDelegationTokenHandler(Supplier<ClusterImage> images, Optional<TokenKey> key) {
        this.images = images;
        this.key = key;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_DELEGATION_TOKEN;
    }

    /** The rights are checked for each token. */
    @Override
    public Permit<DescribeDelegationTokenRequest, DescribeDelegationTokenResponse> permit(
            RequestContext context, DescribeDelegationTokenRequest request) {
        return Permit.whole();
    }

    @Override
    public ErrorCode refusal(RequestContext context, DescribeDelegationTokenRequest request) {
        ErrorCode ofClient = TokenRequests.refusal(context.principal());
        return ofClient != ErrorCode.NONE || key.isPresent() ? ofClient : ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED;
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeDelegationTokenRequest request,
            Responder<DescribeDelegationTokenResponse> responder) {
        Optional<List<String>> asked = Optional.ofNullable(request.owners())
                .map(owners -> owners.stream()
                        .map(owner -> new Principal(owner.principalType(), owner.principalName()).toString())
                        .toList());
        List<DescribedDelegationToken> found = new ArrayList<>();
        images.get().security().tokens().forEach((id, token) -> {
            if (asked.isEmpty() || asked.get().stream().anyMatch(principal -> concerns(token, principal))) {
                if (sees(context, id, token)) {
                    found.add(describe(context, id, token));
                }
            }
        });
        responder.send(new DescribeDelegationTokenResponse().tokens(found));
    }

    private static boolean concerns(DelegationToken token, String principal) {
        return token.owner().equals(principal)
                || token.requester().equals(principal)
                || token.renewers().contains(principal);
    }

    private static boolean sees(RequestContext context, String id, DelegationToken token) {
        return concerns(token, context.principal().toString())
                || context.access().sees(Operation.DESCRIBE, ResourceKind.DELEGATION_TOKEN, id)
                || context.access().sees(Operation.DESCRIBE_TOKENS, ResourceKind.USER, token.owner());
    }

    private DescribedDelegationToken describe(RequestContext context, String id, DelegationToken token) {
        Principal owner = Principal.parse(token.owner());
        DescribedDelegationToken described = new DescribedDelegationToken()
                .principalType(owner.type())
                .principalName(owner.name())
                .issueTimestamp(token.issueTimestamp())
                .expiryTimestamp(token.expirationTimestamp())
                .maxTimestamp(token.maxTimestamp())
                .tokenId(id)
                .hmac(ByteBuffer.wrap(key.orElseThrow().hmac(id)))
                .renewers(token.renewers().stream()
                        .map(Principal::parse)
                        .map(renewer -> new DescribedDelegationTokenRenewer()
                                .principalType(renewer.type())
                                .principalName(renewer.name()))
                        .toList());
        if (context.apiVersion() >= FIRST_VERSION_WITH_REQUESTER) {
            Principal requester = Principal.parse(token.requester());
            described.tokenRequesterPrincipalType(requester.type()).tokenRequesterPrincipalName(requester.name());
        }
        return described;
    }

    @Override
    public Optional<DescribeDelegationTokenResponse> failure(
            RequestContext context, DescribeDelegationTokenRequest request, ErrorCode error) {
        return Optional.of(new DescribeDelegationTokenResponse().errorCode(error.code()));
    }
}
