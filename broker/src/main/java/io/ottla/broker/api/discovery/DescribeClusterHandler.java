package io.ottla.broker.api.discovery;

import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.util.Optional;

/**
 * DescribeCluster, versions 0 to 2: returns the cluster's id, and its brokers or its controllers. A broker's listener
 * describes only brokers, and a controller's listener only controllers.
 */
final class DescribeClusterHandler implements ApiHandler<DescribeClusterRequest, DescribeClusterResponse> {
    private final ClusterMembers members;

    /** @param members the nodes that the listener describes */
    DescribeClusterHandler(ClusterMembers members) {
        this.members = members;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_CLUSTER;
    }

    @Override
    public Permit<DescribeClusterRequest, DescribeClusterResponse> permit(
            RequestContext context, DescribeClusterRequest request) {
        return members.kind() == ClusterMembers.Kind.CONTROLLER
                ? Permit.cluster(context, Operation.ALTER)
                : Permit.whole();
    }

    @Override
    public void handle(
            RequestContext context, DescribeClusterRequest request, Responder<DescribeClusterResponse> responder) {
        responder.send(answer(context, request));
    }

    private DescribeClusterResponse answer(RequestContext context, DescribeClusterRequest request) {
        if (request.endpointType() == members.kind().code()) {
            return members.describe(context, request.includeFencedBrokers())
                    .endpointType(request.endpointType())
                    .clusterAuthorizedOperations(
                            request.includeClusterAuthorizedOperations()
                                    ? AuthorizedOperations.ofCluster(context.access())
                                    : AuthorizedOperations.NOT_ASKED);
        }
        for (ClusterMembers.Kind wanted : ClusterMembers.Kind.values()) {
            if (request.endpointType() == wanted.code()) {
                return mismatch(context, wanted);
            }
        }
        return failed(ErrorCode.UNSUPPORTED_ENDPOINT_TYPE, "Unsupported endpoint type " + request.endpointType());
    }

    /** Clients of version 0 do not know MISMATCHED_ENDPOINT_TYPE. */
    private DescribeClusterResponse mismatch(RequestContext context, ClusterMembers.Kind wanted) {
        return failed(
                context.apiVersion() == 0 ? ErrorCode.INVALID_REQUEST : ErrorCode.MISMATCHED_ENDPOINT_TYPE,
                "The request was sent to an endpoint of type " + members.kind() + ", but we wanted an endpoint of type "
                        + wanted);
    }

    @Override
    public Optional<DescribeClusterResponse> failure(
            RequestContext context, DescribeClusterRequest request, ErrorCode error) {
        return Optional.of(failed(error, null));
    }

    private static DescribeClusterResponse failed(ErrorCode error, String message) {
        return new DescribeClusterResponse().errorCode(error.code()).errorMessage(message);
    }
}
