package io.ottla.broker.api.discovery;

import io.ottla.broker.api.sign.HangNotices;
import io.ottla.broker.api.sign.RefusalsField;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.SignsField;
import io.ottla.broker.api.sign.Viewer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.acl.StandingField;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * DescribeCluster, versions 0 to 2: returns the cluster's id, and its brokers or its controllers. A broker's listener
 * describes only brokers, and a controller's listener only controllers.
 *
 * <p>A client that may describe the cluster can also ask for the broker's own faults: see {@link SignsField}, and
 * {@link OwnQuestion} for mirrors and holes. {@link StandingField} tells it how the authorizer sees it. With
 * the faults, any client can ask for the {@link VisibleRefusals}.
 */
final class DescribeClusterHandler implements ApiHandler<DescribeClusterRequest, DescribeClusterResponse> {
    private final ClusterMembers members;
    private final Supplier<List<Sign>> signs;
    private final UnaryOperator<List<RawTaggedField>> notices;
    private final List<OwnQuestion> questions;

    /**
     * @param members the nodes that the listener describes
     * @param notices gets the tagged fields of a broker's request with one of the {@link HangNotices}, and returns
     *     those of the response
     */
    DescribeClusterHandler(
            ClusterMembers members,
            Supplier<List<Sign>> signs,
            UnaryOperator<List<RawTaggedField>> notices,
            List<OwnQuestion> questions) {
        this.questions = questions;
        this.notices = notices;
        this.members = members;
        this.signs = signs;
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
        if (HangNotices.isIn(request.unknownTaggedFields()) && context.access().may(Operation.CLUSTER_ACTION)) {
            responder.send(answer(context, request).unknownTaggedFields(notices.apply(request.unknownTaggedFields())));
            return;
        }
        Optional<OwnQuestion> question = questions.stream()
                .filter(own -> own.isIn(request.unknownTaggedFields()))
                .findFirst()
                .flatMap(own -> own.askedBy(context));
        if (question.isPresent()) {
            responder.offload(() -> context.access()
                    .run(() -> answerQuestion(question.get(), context, request, responder), responder::fail));
            return;
        }
        if (request.unknownTaggedFields().contains(StandingField.question())
                && context.access().sees(Operation.DESCRIBE)) {
            var standing = context.access().standing().map(StandingField::of);
            responder.send(answer(context, request)
                    .unknownTaggedFields(standing.stream().toList()));
            return;
        }
        if (!SignsField.isWanted(request.unknownTaggedFields())) {
            responder.send(answer(context, request));
            return;
        }
        // Each replica may have a sign, and each topic needs a check of the rights.
        Runnable answering =
                () -> responder.send(answer(context, request).unknownTaggedFields(faultsFor(context, request)));
        responder.offload(() -> context.access().run(answering, responder::fail));
    }

    private void answerQuestion(
            OwnQuestion question,
            RequestContext context,
            DescribeClusterRequest request,
            Responder<DescribeClusterResponse> responder) {
        DescribeClusterResponse response = answer(context, request);
        var _ = question.answer(request.unknownTaggedFields(), context.access())
                .thenAccept(fields -> responder.send(response.unknownTaggedFields(fields)));
    }

    private List<RawTaggedField> faultsFor(RequestContext context, DescribeClusterRequest request) {
        List<RawTaggedField> fields = new ArrayList<>();
        if (context.access().sees(Operation.DESCRIBE)) {
            fields.addAll(signsFor(context));
        }
        if (request.unknownTaggedFields().contains(RefusalsField.question())) {
            fields.add(RefusalsField.of(VisibleRefusals.of(context)));
        }
        return fields;
    }

    private List<RawTaggedField> signsFor(RequestContext context) {
        Viewer viewer = new Viewer(
                true,
                topic -> context.access().sees(Operation.DESCRIBE, ResourceKind.TOPIC, topic),
                topic -> context.access().sees(Operation.READ, ResourceKind.TOPIC, topic),
                group -> context.access().sees(Operation.DESCRIBE, ResourceKind.GROUP, group));
        return SignsField.of(Sign.shown(signs.get(), viewer));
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
