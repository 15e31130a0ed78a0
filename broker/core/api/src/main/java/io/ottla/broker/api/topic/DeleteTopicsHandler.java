package io.ottla.broker.api.topic;

import io.ottla.broker.api.DuplicateNames;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.Controller;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.DeleteTopics;
import io.ottla.controller.decide.DeleteTopics.ById;
import io.ottla.controller.decide.DeleteTopics.ByName;
import io.ottla.controller.decide.DeleteTopics.Outcome;
import io.ottla.controller.decide.DeleteTopics.Target;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DeleteTopicsRequest;
import io.ottla.wire.message.DeleteTopicsRequest.DeleteTopicState;
import io.ottla.wire.message.DeleteTopicsResponse;
import io.ottla.wire.message.DeleteTopicsResponse.DeletableTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * DeleteTopics, versions 1 to 6: deletes topics by name, and since version 6 also by id. The response is sent when the
 * deletion is committed. The files are deleted a little later.
 */
public final class DeleteTopicsHandler implements ApiHandler<DeleteTopicsRequest, DeleteTopicsResponse> {
    /** The first version whose clients know the error TOPIC_DELETION_DISABLED. */
    private static final int FIRST_VERSION_WITH_DELETION_DISABLED = 3;

    /** The first version whose clients know the error THROTTLING_QUOTA_EXCEEDED. */
    private static final int FIRST_VERSION_WITH_QUOTA_ERROR = 5;

    private final Controller controller;
    private final MutationQuotas quotas;
    private final boolean deletionEnabled;

    /** @param deletionEnabled {@code delete.topic.enable} */
    public DeleteTopicsHandler(Controller controller, MutationQuotas quotas, boolean deletionEnabled) {
        this.controller = controller;
        this.quotas = quotas;
        this.deletionEnabled = deletionEnabled;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DELETE_TOPICS;
    }

    @Override
    public Permit<DeleteTopicsRequest, DeleteTopicsResponse> permit(
            RequestContext context, DeleteTopicsRequest request) {
        if (context.access().sees(Operation.DELETE)) {
            return Permit.whole();
        }
        return new DeletableTopics(context.access(), controller.image().topics())
                .permit(request, deletionEnabled ? refusal(request) : disabledError(context));
    }

    @Override
    public ErrorCode refusal(DeleteTopicsRequest request) {
        return deletionEnabled
                ? Deadline.refusal(request.timeoutMs(), Targets.of(request).valid())
                : ErrorCode.NONE;
    }

    @Override
    public void handle(RequestContext context, DeleteTopicsRequest request, Responder<DeleteTopicsResponse> responder) {
        if (!deletionEnabled) {
            responder.send(allFailed(request, new ApiError(disabledError(context), null)));
            return;
        }
        Targets targets = Targets.of(request);
        var metered = new MeteredMutation<>(
                new DeleteTopics(targets.valid()), quotas.of(context, FIRST_VERSION_WITH_QUOTA_ERROR));
        AuditedController.of(controller, context)
                .submit(
                        metered,
                        metered.answer(
                                responder,
                                outcomes -> response(targets.refused(), outcomes),
                                error -> allFailed(request, error)));
    }

    @Override
    public Optional<DeleteTopicsResponse> failure(
            RequestContext context, DeleteTopicsRequest request, ErrorCode error) {
        return Optional.of(allFailed(request, new ApiError(error, null)));
    }

    private static ErrorCode disabledError(RequestContext context) {
        return context.apiVersion() < FIRST_VERSION_WITH_DELETION_DISABLED
                ? ErrorCode.INVALID_REQUEST
                : ErrorCode.TOPIC_DELETION_DISABLED;
    }

    private static DeleteTopicsResponse response(List<Outcome> refused, List<Outcome> outcomes) {
        List<DeletableTopicResult> results = new ArrayList<>();
        refused.forEach(outcome -> results.add(result(outcome)));
        outcomes.forEach(outcome -> results.add(result(outcome)));
        return new DeleteTopicsResponse().responses(results);
    }

    private static DeleteTopicsResponse allFailed(DeleteTopicsRequest request, ApiError error) {
        List<DeletableTopicResult> results = new ArrayList<>();
        for (String name : request.topicNames()) {
            results.add(result(new Outcome(Optional.of(name), Uuid.ZERO, Optional.of(error))));
        }
        for (DeleteTopicState topic : request.topics()) {
            results.add(result(new Outcome(Optional.ofNullable(topic.name()), topic.topicId(), Optional.of(error))));
        }
        return new DeleteTopicsResponse().responses(results);
    }

    private static DeletableTopicResult result(Outcome outcome) {
        return new DeletableTopicResult()
                .name(outcome.name().orElse(null))
                .topicId(outcome.id())
                .errorCode(outcome.error()
                        .map(ApiError::code)
                        .orElse(ErrorCode.NONE)
                        .code())
                .errorMessage(outcome.error().map(ApiError::message).orElse(null));
    }

    /**
     * The topics that a request names.
     *
     * @param refused the errors, for example for a topic that is named twice
     */
    record Targets(DuplicateNames<String> names, DuplicateNames<Uuid> ids, List<Outcome> refused) {

        static Targets of(DeleteTopicsRequest request) {
            List<Outcome> refused = new ArrayList<>();
            DuplicateNames<String> names = new DuplicateNames<>();
            DuplicateNames<Uuid> ids = new DuplicateNames<>();
            request.topicNames().forEach(names::add);
            for (DeleteTopicState topic : request.topics()) {
                boolean hasId = !topic.topicId().equals(Uuid.ZERO);
                if (topic.name() == null && hasId) {
                    ids.add(topic.topicId());
                } else if (topic.name() == null) {
                    refused.add(refusal(null, Uuid.ZERO, "Neither topic name nor id were specified."));
                } else if (hasId) {
                    refused.add(refusal(
                            topic.name(), topic.topicId(), "You may not specify both topic name and topic id."));
                } else {
                    names.add(topic.name());
                }
            }
            names.repeated().forEach(name -> refused.add(refusal(name, Uuid.ZERO, "Duplicate topic name.")));
            ids.repeated().forEach(id -> refused.add(refusal(null, id, "Duplicate topic id.")));
            return new Targets(names, ids, refused);
        }

        /** Each topic that is named once, by its name or its id. */
        List<Target> valid() {
            List<Target> valid = new ArrayList<>();
            ids.once().forEach(id -> valid.add(new ById(id)));
            names.once().forEach(name -> valid.add(new ByName(name)));
            return valid;
        }

        /** Tells if an entry of the request's list of names is among the {@link #valid} ones. */
        boolean isValid(String name) {
            return !names.isRepeated(name);
        }

        /** Tells if an entry of the request's list of topics is among the {@link #valid} ones. */
        boolean isValid(DeleteTopicState topic) {
            boolean hasId = !topic.topicId().equals(Uuid.ZERO);
            return topic.name() == null ? hasId && !ids.isRepeated(topic.topicId()) : !hasId && isValid(topic.name());
        }

        private static Outcome refusal(String name, Uuid id, String why) {
            return new Outcome(
                    Optional.ofNullable(name), id, Optional.of(new ApiError(ErrorCode.INVALID_REQUEST, why)));
        }
    }
}
