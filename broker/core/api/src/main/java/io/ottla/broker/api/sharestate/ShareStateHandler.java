package io.ottla.broker.api.sharestate;

import io.ottla.broker.coordinator.share.OwnCoordinators;
import io.ottla.broker.coordinator.share.StateCommand;
import io.ottla.broker.coordinator.share.message.DeleteApi;
import io.ottla.broker.coordinator.share.message.InitializeApi;
import io.ottla.broker.coordinator.share.message.PartitionAnswer;
import io.ottla.broker.coordinator.share.message.ReadApi;
import io.ottla.broker.coordinator.share.message.StateApi;
import io.ottla.broker.coordinator.share.message.SummaryApi;
import io.ottla.broker.coordinator.share.message.WriteApi;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Handles one of the share coordinators' APIs: passes each partition to its coordinator, and answers when all have. As
 * in Kafka, a request without a group id gets a response without results.
 */
final class ShareStateHandler<C extends StateCommand.Request<T>, T, Q extends ApiMessage, R extends ApiMessage>
        implements ApiHandler<Q, R> {
    private final StateApi<C, T, Q, R> api;
    private final Supplier<? extends OwnCoordinators> coordinators;

    private ShareStateHandler(StateApi<C, T, Q, R> api, Supplier<? extends OwnCoordinators> coordinators) {
        this.api = api;
        this.coordinators = coordinators;
    }

    static List<ApiHandler<?, ?>> all(Supplier<? extends OwnCoordinators> coordinators) {
        return List.of(
                new ShareStateHandler<>(new InitializeApi(), coordinators),
                new ShareStateHandler<>(new ReadApi(), coordinators),
                new ShareStateHandler<>(new WriteApi(), coordinators),
                new ShareStateHandler<>(new DeleteApi(), coordinators),
                new ShareStateHandler<>(new SummaryApi(), coordinators));
    }

    @Override
    public ApiKey key() {
        return api.key();
    }

    @Override
    public Permit<Q, R> permit(RequestContext context, Q request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public void handle(RequestContext context, Q request, Responder<R> responder) {
        List<C> commands = api.commands(request);
        if (commands.isEmpty() || commands.getFirst().key().groupId().isEmpty()) {
            responder.send(api.response(List.of()));
            return;
        }
        var answers = new AtomicReferenceArray<StateAnswer<T>>(commands.size());
        var missing = new AtomicInteger(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            int place = i;
            coordinators.get().ask(commands.get(place), answer -> {
                answers.set(place, answer);
                if (missing.decrementAndGet() == 0) {
                    responder.send(response(commands, answers::get));
                }
            });
        }
    }

    @Override
    public Optional<R> failure(RequestContext context, Q request, ErrorCode error) {
        StateAnswer<T> refusal = StateAnswer.failed(error);
        return Optional.of(response(api.commands(request), place -> refusal));
    }

    private R response(List<C> commands, IntFunction<StateAnswer<T>> answerAt) {
        List<PartitionAnswer<T>> answers = new ArrayList<>(commands.size());
        for (int place = 0; place < commands.size(); place++) {
            SharePartitionKey key = commands.get(place).key();
            answers.add(new PartitionAnswer<>(key.topicId(), key.partition(), answerAt.apply(place)));
        }
        return api.response(answers);
    }
}
