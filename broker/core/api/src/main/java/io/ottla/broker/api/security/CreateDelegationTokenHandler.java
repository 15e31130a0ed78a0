package io.ottla.broker.api.security;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.token.CreateDelegationToken;
import io.ottla.controller.decide.token.CreateDelegationToken.NewToken;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.CreateDelegationTokenRequest;
import io.ottla.wire.message.CreateDelegationTokenResponse;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * CreateDelegationToken, versions 1 to 3: creates a token, with which programs log in as a user (KIP-48). The response
 * has the token's secret. To create a token for another user, a client needs the right {@code CREATE_TOKENS} for that
 * user (KIP-373).
 *
 * <p>A client with groups needs that right for itself too. A login by a delegation token has no groups, and so escapes
 * the ACLs that deny them something.
 */
final class CreateDelegationTokenHandler
        implements ApiHandler<CreateDelegationTokenRequest, CreateDelegationTokenResponse> {
    private static final int FIRST_VERSION_WITH_REQUESTER = 3;

    private final ActiveController controller;

    CreateDelegationTokenHandler(ActiveController controller) {
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.CREATE_DELEGATION_TOKEN;
    }

    @Override
    public Permit<CreateDelegationTokenRequest, CreateDelegationTokenResponse> permit(
            RequestContext context, CreateDelegationTokenRequest request) {
        Principal owner = owner(context, request);
        // A client that may not use tokens passes here, and gets the error from refusal().
        return Permit.of(
                (owner.equals(context.principal())
                                && context.principal().groups().isEmpty())
                        || TokenRequests.refusal(context.principal()) != ErrorCode.NONE
                        || context.access().may(Operation.CREATE_TOKENS, ResourceKind.USER, owner.toString()),
                ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED);
    }

    @Override
    public ErrorCode refusal(RequestContext context, CreateDelegationTokenRequest request) {
        ErrorCode ofClient = TokenRequests.refusal(context.principal());
        boolean areUsers = owner(context, request).isUser()
                && request.renewers().stream()
                        .allMatch(renewer -> principal(renewer).isUser());
        return ofClient != ErrorCode.NONE || areUsers ? ofClient : ErrorCode.INVALID_PRINCIPAL_TYPE;
    }

    @Override
    public void handle(
            RequestContext context,
            CreateDelegationTokenRequest request,
            Responder<CreateDelegationTokenResponse> responder) {
        CreateDelegationToken command = new CreateDelegationToken(
                owner(context, request).toString(),
                context.principal().toString(),
                request.renewers().stream()
                        .map(renewer -> principal(renewer).toString())
                        .toList(),
                request.maxLifetimeMs());
        AuditedController.of(controller, context)
                .submit(
                        command,
                        new ControllerAnswer<>(
                                responder,
                                created -> created(context, request, created),
                                error -> failed(context, request, error.code())));
    }

    private static Principal principal(CreateDelegationTokenRequest.CreatableRenewers renewer) {
        return new Principal(renewer.principalType(), renewer.principalName());
    }

    private static CreateDelegationTokenResponse created(
            RequestContext context, CreateDelegationTokenRequest request, NewToken created) {
        return response(context, request)
                .issueTimestampMs(created.token().issueTimestamp())
                .expiryTimestampMs(created.token().expirationTimestamp())
                .maxTimestampMs(created.token().maxTimestamp())
                .tokenId(created.id())
                .hmac(ByteBuffer.wrap(created.hmac()));
    }

    @Override
    public Optional<CreateDelegationTokenResponse> failure(
            RequestContext context, CreateDelegationTokenRequest request, ErrorCode error) {
        return Optional.of(failed(context, request, error));
    }

    private static CreateDelegationTokenResponse failed(
            RequestContext context, CreateDelegationTokenRequest request, ErrorCode error) {
        return response(context, request)
                .errorCode(error.code())
                .issueTimestampMs(TokenRequests.NO_TIME)
                .expiryTimestampMs(TokenRequests.NO_TIME)
                .maxTimestampMs(TokenRequests.NO_TIME);
    }

    private static CreateDelegationTokenResponse response(
            RequestContext context, CreateDelegationTokenRequest request) {
        Principal owner = owner(context, request);
        CreateDelegationTokenResponse response =
                new CreateDelegationTokenResponse().principalType(owner.type()).principalName(owner.name());
        if (context.apiVersion() >= FIRST_VERSION_WITH_REQUESTER) {
            Principal requester = context.principal();
            response.tokenRequesterPrincipalType(requester.type()).tokenRequesterPrincipalName(requester.name());
        }
        return response;
    }

    /** The user that the new token is for: the client itself, unless it names another. */
    private static Principal owner(RequestContext context, CreateDelegationTokenRequest request) {
        String name = request.ownerPrincipalName();
        return name == null || name.isEmpty()
                ? context.principal()
                : new Principal(request.ownerPrincipalType() == null ? "" : request.ownerPrincipalType(), name);
    }
}
