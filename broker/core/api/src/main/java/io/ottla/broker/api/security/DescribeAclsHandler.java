package io.ottla.broker.api.security;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclFilter;
import io.ottla.controller.access.Operation;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.DescribeAclsRequest;
import io.ottla.wire.message.DescribeAclsResponse;
import io.ottla.wire.message.DescribeAclsResponse.AclDescription;
import io.ottla.wire.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * DescribeAcls, versions 1 to 3: lists the access control lists that match a filter. Without an authorizer, the answer
 * is that security is disabled.
 */
final class DescribeAclsHandler implements ApiHandler<DescribeAclsRequest, DescribeAclsResponse> {
    private final Supplier<ClusterImage> images;

    DescribeAclsHandler(Supplier<ClusterImage> images) {
        this.images = images;
    }

    private record Pattern(byte resourceType, String resourceName, byte patternType) {}

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_ACLS;
    }

    @Override
    public Permit<DescribeAclsRequest, DescribeAclsResponse> permit(
            RequestContext context, DescribeAclsRequest request) {
        return Permit.cluster(context, Operation.DESCRIBE);
    }

    @Override
    public DescribeAclsRequest read(WireReader body, int version) {
        DescribeAclsRequest request = DescribeAclsRequest.read(body, version);
        AccessRules.checkKnown(
                request.resourceTypeFilter(),
                request.patternTypeFilter(),
                request.operation(),
                request.permissionType());
        return request;
    }

    @Override
    public void handle(RequestContext context, DescribeAclsRequest request, Responder<DescribeAclsResponse> responder) {
        if (context.access().isUnlimited()) {
            responder.send(failed(AccessRules.NONE_IN_FORCE, AccessRules.NONE_IN_FORCE_MESSAGE));
            return;
        }
        AclFilter filter = new AclFilter(
                request.resourceTypeFilter(),
                request.resourceNameFilter(),
                request.patternTypeFilter(),
                request.principalFilter(),
                request.hostFilter(),
                request.operation(),
                request.permissionType());
        Map<Pattern, List<AclDescription>> found = new LinkedHashMap<>();
        List<Acl> matches = context.access()
                .ownAcls()
                .map(own -> own.find(filter))
                .orElseGet(() -> images.get().security().acls().byId().values().stream()
                        .filter(filter::matches)
                        .toList());
        for (Acl acl : matches) {
            found.computeIfAbsent(
                            new Pattern(acl.resourceType(), acl.resourceName(), acl.patternType()),
                            any -> new ArrayList<>())
                    .add(new AclDescription()
                            .principal(acl.principal())
                            .host(acl.host())
                            .operation(acl.operation())
                            .permissionType(acl.permissionType()));
        }
        List<DescribeAclsResource> resources = new ArrayList<>();
        found.forEach((pattern, acls) -> resources.add(new DescribeAclsResource()
                .resourceType(pattern.resourceType())
                .resourceName(pattern.resourceName())
                .patternType(pattern.patternType())
                .acls(acls)));
        responder.send(new DescribeAclsResponse().resources(resources));
    }

    @Override
    public Optional<DescribeAclsResponse> failure(
            RequestContext context, DescribeAclsRequest request, ErrorCode error) {
        return Optional.of(failed(error, null));
    }

    private static DescribeAclsResponse failed(ErrorCode error, String message) {
        return new DescribeAclsResponse().errorCode(error.code()).errorMessage(message);
    }
}
