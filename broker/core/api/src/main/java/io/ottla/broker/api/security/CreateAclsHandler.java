package io.ottla.broker.api.security;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.peer.client.UncheckedHostsField;
import io.ottla.broker.security.audit.AclLines;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclStore;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateAcls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.CreateAclsRequest;
import io.ottla.wire.message.CreateAclsRequest.AclCreation;
import io.ottla.wire.message.CreateAclsResponse;
import io.ottla.wire.message.CreateAclsResponse.AclCreationResult;
import java.util.List;
import java.util.Optional;

/**
 * CreateAcls, versions 1 to 3: adds access control lists. The active controller checks and stores them. A broker
 * without an authorizer answers with SECURITY_DISABLED.
 */
final class CreateAclsHandler implements ApiHandler<CreateAclsRequest, CreateAclsResponse> {
    private final ActiveController controller;

    CreateAclsHandler(ActiveController controller) {
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.CREATE_ACLS;
    }

    @Override
    public Permit<CreateAclsRequest, CreateAclsResponse> permit(RequestContext context, CreateAclsRequest request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public CreateAclsRequest read(WireReader body, int version) {
        CreateAclsRequest request = CreateAclsRequest.read(body, version);
        request.creations()
                .forEach(acl -> AccessRules.checkKnown(
                        acl.resourceType(), acl.resourcePatternType(), acl.operation(), acl.permissionType()));
        return request;
    }

    @Override
    public void handle(RequestContext context, CreateAclsRequest request, Responder<CreateAclsResponse> responder) {
        if (context.access().isUnlimited()) {
            responder.send(allFailed(request, AccessRules.NONE_IN_FORCE, AccessRules.NONE_IN_FORCE_MESSAGE));
            return;
        }
        List<Acl> acls =
                request.creations().stream().map(CreateAclsHandler::acl).toList();
        Optional<AclStore> own = context.access().ownAcls();
        if (own.isPresent()) {
            responder.send(response(new AclLines(Actor.of(context)).createIn(own.get(), acls)));
            return;
        }
        AuditedController.of(controller, context)
                .submit(
                        new CreateAcls(acls, !UncheckedHostsField.isIn(request)),
                        new ControllerAnswer<>(
                                responder,
                                CreateAclsHandler::response,
                                error -> allFailed(request, error.code(), error.message())));
    }

    private static Acl acl(AclCreation creation) {
        return new Acl(
                creation.resourceType(),
                creation.resourceName(),
                creation.resourcePatternType(),
                creation.principal(),
                creation.host(),
                creation.operation(),
                creation.permissionType());
    }

    private static CreateAclsResponse response(List<Optional<ApiError>> outcomes) {
        return new CreateAclsResponse()
                .results(outcomes.stream()
                        .map(error -> new AclCreationResult()
                                .errorCode(error.map(ApiError::code)
                                        .orElse(ErrorCode.NONE)
                                        .code())
                                .errorMessage(error.map(ApiError::message).orElse(null)))
                        .toList());
    }

    @Override
    public Optional<CreateAclsResponse> failure(RequestContext context, CreateAclsRequest request, ErrorCode error) {
        return Optional.of(allFailed(request, error, null));
    }

    private static CreateAclsResponse allFailed(CreateAclsRequest request, ErrorCode error, String message) {
        return new CreateAclsResponse()
                .results(request.creations().stream()
                        .map(acl ->
                                new AclCreationResult().errorCode(error.code()).errorMessage(message))
                        .toList());
    }
}
