package io.ottla.broker.testing.fault;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.PermittedCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One request of a client on its way past the faults. The answer may come on any thread. */
record FaultyCall<Q extends ApiMessage, R extends ApiMessage>(
        FaultyCalls broker, ApiHandler<Q, R> handler, RequestContext context, Q request, Responder<R> client) {

    void begin() {
        Responder<R> responder = new DivertedAnswer<>(client, this::answer);
        for (Rule rule : rules()) {
            if (!(rule.harm() instanceof Harm.Fail fail) || AnsweredTopic.takes(handler.key(), fail.error())) {
                continue;
            }
            TopicParts<Q, R, ?> parts = TopicParts.of(handler);
            if (parts == null || rule.choice().topic().isEmpty()) {
                if (rule.takeHit()) {
                    refuse(responder, handler.failure(context, request, fail.error()));
                    return;
                }
            } else if (parts.names(request).anyMatch(chosenBy(rule)) && rule.takeHit()) {
                Optional<R> refusal =
                        parts.takeOut(request, chosenBy(rule), part -> handler.failure(context, part, fail.error()));
                if (refusal.isEmpty() || parts.names(request).findAny().isEmpty()) {
                    refuse(responder, refusal);
                    return;
                }
                responder = adding(refusal.get(), parts, responder);
            }
        }
        PermittedCall.handle(handler, context, request, responder);
    }

    private Responder<R> adding(R refusal, TopicParts<Q, R, ?> parts, Responder<R> next) {
        return new DivertedAnswer<>(
                next, (rest, throttleTimeMs) -> next.sendThrottled(parts.join().apply(rest, refusal), throttleTimeMs));
    }

    private void refuse(Responder<R> responder, Optional<R> refusal) {
        refusal.ifPresentOrElse(
                responder::send,
                () -> client.closeConnection("a test lets its request fail, which has no response for that"));
    }

    private void answer(R response, int throttleTimeMs) {
        for (Rule rule : rules()) {
            switch (rule.harm()) {
                case Harm.Fail fail -> {
                    if (AnsweredTopic.takes(handler.key(), fail.error())) {
                        refuseTopics(rule, response, fail.error());
                    }
                }
                case Harm.LoseAnswer lose -> {
                    if (isAbout(rule, response) && isSuccess(response) && rule.takeHit()) {
                        DivertedAnswer.drop(client, response, "a test loses its response");
                        return;
                    }
                }
                case Harm.Delay delay -> {
                    if (isAbout(rule, response) && rule.takeHit()) {
                        after(delay.timeMs(), rule, () -> client.sendThrottled(response, throttleTimeMs));
                        return;
                    }
                }
            }
        }
        client.sendThrottled(response, throttleTimeMs);
    }

    private void refuseTopics(Rule rule, R response, ErrorCode error) {
        List<AnsweredTopic> chosen = AnsweredTopic.of(response)
                .filter(topic -> !topic.isRefused() && chosenBy(rule).test(topic.name()))
                .toList();
        if (!chosen.isEmpty() && rule.takeHit()) {
            chosen.forEach(topic -> topic.refusal().accept(error));
        }
    }

    private void after(long delayMs, Rule rule, Runnable sending) {
        CompletableFuture<Void> unused = CompletableFuture.anyOf(rule.removal(), broker.end())
                .completeOnTimeout(null, delayMs, TimeUnit.MILLISECONDS)
                .thenRun(sending);
    }

    private List<Rule> rules() {
        if (context.connection().attachments().isClosed()) {
            // The last fetch of an earlier test's consumer must not use up a hit.
            return List.of();
        }
        return broker.book().rules().stream()
                .filter(rule -> rule.choice().covers(handler.key(), context, request))
                .toList();
    }

    private Predicate<TopicName> chosenBy(Rule rule) {
        return topic -> rule.choice().coversTopic(topic.in(broker.topics().get()));
    }

    private boolean isAbout(Rule rule, R response) {
        if (rule.choice().topic().isEmpty()) {
            return true;
        }
        Stream<TopicName> names = AnsweredTopic.APIS.contains(handler.key())
                ? AnsweredTopic.of(response).map(AnsweredTopic::name)
                : TopicParts.of(handler).names(request);
        return names.anyMatch(chosenBy(rule));
    }

    private static boolean isSuccess(ApiMessage response) {
        List<Short> codes = new ArrayList<>();
        response.reportErrors(codes::add);
        return codes.stream().allMatch(code -> code == ErrorCode.NONE.code());
    }
}
