package io.ottla.broker.api.security;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.AclLines;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclFilter;
import io.ottla.controller.access.AclStore;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.DeleteAcls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ErrorSink;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.DeleteAclsRequest;
import io.ottla.wire.message.DeleteAclsRequest.DeleteAclsFilter;
import io.ottla.wire.message.DeleteAclsResponse;
import io.ottla.wire.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.ottla.wire.message.DeleteAclsResponse.DeleteAclsMatchingAcl;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * DeleteAcls, versions 1 to 3: lets the controller remove the access control lists that match a filter. Without an
 * authorizer, the answer is that security is disabled.
 */
final class DeleteAclsHandler implements ApiHandler<DeleteAclsRequest, DeleteAclsResponse> {
    private final ActiveController controller;

    DeleteAclsHandler(ActiveController controller) {
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DELETE_ACLS;
    }

    @Override
    public Permit<DeleteAclsRequest, DeleteAclsResponse> permit(RequestContext context, DeleteAclsRequest request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public DeleteAclsRequest read(WireReader body, int version) {
        DeleteAclsRequest request = DeleteAclsRequest.read(body, version);
        request.filters()
                .forEach(filter -> AccessRules.checkKnown(
                        filter.resourceTypeFilter(),
                        filter.patternTypeFilter(),
                        filter.operation(),
                        filter.permissionType()));
        return request;
    }

    @Override
    public void handle(RequestContext context, DeleteAclsRequest request, Responder<DeleteAclsResponse> responder) {
        if (context.access().isUnlimited()) {
            responder.send(allFailed(request, AccessRules.NONE_IN_FORCE, AccessRules.NONE_IN_FORCE_MESSAGE));
            return;
        }
        List<AclFilter> filters =
                request.filters().stream().map(DeleteAclsHandler::filter).toList();
        Optional<AclStore> own = context.access().ownAcls();
        if (own.isPresent()) {
            var deletions = new AclLines(Actor.of(context)).deleteIn(own.get(), filters);
            responder.send(new DeleteAclsResponse()
                    .filterResults(
                            deletions.stream().map(DeleteAclsHandler::result).toList()));
            return;
        }
        AuditedController.of(controller, context)
                .submit(
                        new DeleteAcls(filters),
                        new ControllerAnswer<>(
                                responder,
                                removed -> response(filters, removed),
                                error -> allFailed(request, error.code(), error.message())));
    }

    private static AclFilter filter(DeleteAclsFilter filter) {
        return new AclFilter(
                filter.resourceTypeFilter(),
                filter.resourceNameFilter(),
                filter.patternTypeFilter(),
                filter.principalFilter(),
                filter.hostFilter(),
                filter.operation(),
                filter.permissionType());
    }

    /** @param removed the ACLs that each filter has matched */
    private static DeleteAclsResponse response(List<AclFilter> filters, List<List<Acl>> removed) {
        List<DeleteAclsFilterResult> results = new ArrayList<>();
        for (int i = 0; i < filters.size(); i++) {
            DeleteAclsFilterResult result = new DeleteAclsFilterResult()
                    .matchingAcls(removed.get(i).stream()
                            .map(DeleteAclsHandler::matching)
                            .toList());
            if (!filters.get(i).isKnown()) {
                result.errorCode(ErrorCode.INVALID_REQUEST.code())
                        .errorMessage("A type or the operation of this filter is unknown");
            }
            results.add(result);
        }
        return new DeleteAclsResponse().filterResults(results);
    }

    private static DeleteAclsFilterResult result(AclStore.Deletion deletion) {
        ApiError none = new ApiError(ErrorCode.NONE, null);
        List<DeleteAclsMatchingAcl> matches = new ArrayList<>();
        deletion.matches().forEach((acl, outcome) -> {
            ApiError error = outcome.orElse(none);
            matches.add(matching(acl).errorCode(error.code().code()).errorMessage(error.message()));
        });
        ApiError ofFilter = deletion.error().orElse(none);
        return new DeleteAclsFilterResult()
                .errorCode(ofFilter.code().code())
                .errorMessage(ofFilter.message())
                .matchingAcls(matches);
    }

    private static DeleteAclsMatchingAcl matching(Acl acl) {
        return new DeleteAclsMatchingAcl()
                .resourceType(acl.resourceType())
                .resourceName(acl.resourceName())
                .patternType(acl.patternType())
                .principal(acl.principal())
                .host(acl.host())
                .operation(acl.operation())
                .permissionType(acl.permissionType());
    }

    @Override
    public Optional<DeleteAclsResponse> failure(RequestContext context, DeleteAclsRequest request, ErrorCode error) {
        return Optional.of(allFailed(request, error, null));
    }

    /** Counts the errors of the filters, and not those of the rules that they match. */
    @Override
    public void countErrors(DeleteAclsResponse response, ErrorSink errors) {
        response.filterResults().forEach(result -> errors.error(result.errorCode()));
    }

    private static DeleteAclsResponse allFailed(DeleteAclsRequest request, ErrorCode error, String message) {
        return new DeleteAclsResponse()
                .filterResults(request.filters().stream()
                        .map(filter -> new DeleteAclsFilterResult()
                                .errorCode(error.code())
                                .errorMessage(message))
                        .toList());
    }
}
