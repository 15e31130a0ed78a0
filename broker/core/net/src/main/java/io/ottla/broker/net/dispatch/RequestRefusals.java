package io.ottla.broker.net.dispatch;

import io.ottla.broker.metrics.RequestErrors;
import io.ottla.broker.net.OwnCallers;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Refusal;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.controller.decide.TopicNames;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.ProduceRequest;
import java.util.Optional;
import java.util.function.Function;

/** Enters the errors of a response into the node's record of refusals. Any thread may call the methods. */
public final class RequestRefusals {
    /** One response adds no more refusals, however many topics it names. */
    public static final int PER_RESPONSE_MAX = 3;

    private RequestRefusals() {}

    /** True if a response with this error needs a call of {@link #note}. */
    static boolean concern(ApiKey api, short code) {
        return ErrorCauses.of(api, ErrorCode.forCode(code)).isPresent();
    }

    /** Enters a refusal that a handler has worded. The console, Ottla's commands and other brokers are left out. */
    public static void add(RequestContext context, Refusal refusal) {
        if (!OwnCallers.include(context.clientId())) {
            context.refuse(refusal);
        }
    }

    /** @param topicNames returns the name of the topic with an id, or null if the id is unknown */
    public static void note(
            RequestContext context, ApiMessage request, ApiMessage response, Function<Uuid, String> topicNames) {
        // The console and Ottla's commands try what their user may do, and show the errors themselves.
        if (RequestErrors.isOfConsoleOrCommand(context.clientId())) {
            return;
        }
        // A replica of the metadata log has no broker's client id.
        if (request instanceof FetchRequest fetch
                && (fetch.replicaId() >= 0 || fetch.replicaState().replicaId() >= 0)
                && context.access().denial().isEmpty()) {
            return;
        }
        // Another broker handles its errors itself, and reports those that last. It cannot tell which right it lacks.
        ResponseErrors.in(request, response, topicNames)
                .filter(found -> !isUnusedInternalTopic(response, found))
                .flatMap(found -> refusalOf(context, request, response, found).stream())
                .filter(refusal -> refusal.cause() == Cause.ACL_MISSING || !OwnCallers.include(context.clientId()))
                .limit(PER_RESPONSE_MAX)
                .distinct()
                .forEach(context::refuse);
    }

    /** The brokers create an internal topic at its first use. Mirrors and monitors ask for its metadata before that. */
    private static boolean isUnusedInternalTopic(ApiMessage response, ResponseErrors.Found found) {
        return response instanceof MetadataResponse
                && found.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                && found.resource()
                        .filter(topic -> TopicNames.isInternal(topic.name()))
                        .isPresent();
    }

    private static Optional<Refusal> refusalOf(
            RequestContext context, ApiMessage request, ApiMessage response, ResponseErrors.Found found) {
        ApiKey api = ApiKey.find(request.apiKey());
        Optional<Cause> cause = ErrorCauses.of(api, found.error())
                .map(known -> known == Cause.SERVER_ERROR && onlyTheBrokerFails(request) ? Cause.BROKER_FAILED : known);
        Optional<Denial> denial = context.access().denial().filter(any -> cause.equals(Optional.of(Cause.ACL_MISSING)));
        if (api == ApiKey.METADATA
                && denial.filter(denied ->
                                denied.operation() == Operation.CREATE && denied.ruling() != Ruling.NOT_LOADED)
                        .isPresent()) {
            // Producers ask for the creation of any topic that they lack, so the name is the likely mistake.
            var topic = new Refusal.Resource(ResourceKind.TOPIC, denial.get().name());
            return Optional.of(new Refusal(Cause.TOPIC_NOT_CREATED, Optional.of(topic), ""));
        }
        if (denial.isPresent()) {
            // While the ACLs are being loaded, the client has made no mistake.
            return denial.filter(denied -> denied.ruling() != Ruling.NOT_LOADED)
                    .map(denied -> denied.toRefusal(api, mayBeSecret(denied, response)));
        }
        String error = api.apiName() + " gets " + found.error();
        String message = found.message();
        return cause.map(
                known -> new Refusal(known, found.resource(), message == null ? error : message + " (" + error + ")"));
    }

    /** True if no input causes UNKNOWN_SERVER_ERROR. As in Kafka, an invalid isolation level does. */
    private static boolean onlyTheBrokerFails(ApiMessage request) {
        return request instanceof ProduceRequest
                || (request instanceof FetchRequest fetch
                        && (fetch.isolationLevel() == 0 || fetch.isolationLevel() == 1));
    }

    /** Many requests reach topics by their ids or through groups. A client surely knows the names in its response. */
    private static boolean mayBeSecret(Denial denial, ApiMessage response) {
        return denial.kind() == ResourceKind.TOPIC
                && switch (response) {
                    case MetadataResponse described ->
                        described.topics().stream()
                                .noneMatch(topic -> denial.name().equals(topic.name()));
                    case CreateTopicsResponse created -> false;
                    default -> true;
                };
    }
}
