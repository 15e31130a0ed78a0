package io.ottla.broker.api.security;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.Controller;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.AlterUserScramCredentials;
import io.ottla.controller.decide.AlterUserScramCredentials.Change;
import io.ottla.controller.decide.AlterUserScramCredentials.Deletion;
import io.ottla.controller.decide.AlterUserScramCredentials.Upsertion;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.OctetString;
import io.ottla.controller.image.SecurityImage.ScramUser;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AlterUserScramCredentialsRequest;
import io.ottla.wire.message.AlterUserScramCredentialsResponse;
import io.ottla.wire.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * AlterUserScramCredentials, version 0 (KIP-554): stores and deletes the SCRAM credentials of users. As in Kafka, the
 * credentials are kept in the metadata log.
 */
final class AlterUserScramCredentialsHandler
        implements ApiHandler<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse> {
    private final Controller controller;
    private final boolean removesTokens;

    /** @param removesTokens whether a user's delegation tokens go with its last password */
    AlterUserScramCredentialsHandler(Controller controller, boolean removesTokens) {
        this.removesTokens = removesTokens;
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.ALTER_USER_SCRAM_CREDENTIALS;
    }

    @Override
    public Permit<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse> permit(
            RequestContext context, AlterUserScramCredentialsRequest request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public void handle(
            RequestContext context,
            AlterUserScramCredentialsRequest request,
            Responder<AlterUserScramCredentialsResponse> responder) {
        List<Change> changes = changes(request);
        AuditedController.of(controller, context)
                .submit(
                        new AlterUserScramCredentials(changes, removesTokens),
                        new ControllerAnswer<>(
                                responder,
                                AlterUserScramCredentialsHandler::response,
                                error -> response(allFail(changes, error))));
    }

    private static List<Change> changes(AlterUserScramCredentialsRequest request) {
        List<Change> changes = new ArrayList<>();
        request.deletions()
                .forEach(deletion -> changes.add(new Deletion(new ScramUser(deletion.mechanism(), deletion.name()))));
        request.upsertions()
                .forEach(upsertion -> changes.add(new Upsertion(
                        new ScramUser(upsertion.mechanism(), upsertion.name()),
                        upsertion.iterations(),
                        OctetString.copyOf(upsertion.salt()),
                        OctetString.copyOf(upsertion.saltedPassword()))));
        return changes;
    }

    private static Map<String, Optional<ApiError>> allFail(List<Change> changes, ApiError error) {
        Map<String, Optional<ApiError>> outcomes = new LinkedHashMap<>();
        changes.forEach(change -> outcomes.put(change.user().name(), Optional.of(error)));
        return outcomes;
    }

    private static AlterUserScramCredentialsResponse response(Map<String, Optional<ApiError>> outcomes) {
        return new AlterUserScramCredentialsResponse()
                .results(outcomes.entrySet().stream()
                        .map(outcome -> result(outcome.getKey(), outcome.getValue()))
                        .toList());
    }

    private static AlterUserScramCredentialsResult result(String user, Optional<ApiError> error) {
        return new AlterUserScramCredentialsResult()
                .user(user)
                .errorCode(error.map(ApiError::code).orElse(ErrorCode.NONE).code())
                .errorMessage(error.map(ApiError::message).orElse(null));
    }

    @Override
    public Optional<AlterUserScramCredentialsResponse> failure(
            RequestContext context, AlterUserScramCredentialsRequest request, ErrorCode error) {
        return Optional.of(response(allFail(changes(request), new ApiError(error, null))));
    }
}
