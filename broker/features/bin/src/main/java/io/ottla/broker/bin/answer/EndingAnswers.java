package io.ottla.broker.bin.answer;

import io.ottla.broker.bin.field.Coordination;
import io.ottla.broker.bin.field.OpenTransaction;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.transaction.TransactionAnswer;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.image.TopicImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Asks this broker's transaction coordinators how transactions in the bin have ended. For any thread. */
public record EndingAnswers(TransactionCoordinators coordinators, Supplier<ClusterView> views) {

    CompletableFuture<OpenTransaction.Answer> find(Origin origin, long deletedMs, List<OpenTransaction> open) {
        List<PastEnding> endings = new ArrayList<>();
        Map<Long, List<PastEnding>> byProducerId = new HashMap<>();
        for (OpenTransaction transaction : open) {
            endings.add(new PastEnding(origin, deletedMs, transaction));
            byProducerId
                    .computeIfAbsent(transaction.producerId(), _ -> new ArrayList<>())
                    .add(endings.getLast());
        }
        CompletableFuture<Map<Integer, Outcome<TransactionAnswer>>> found = new CompletableFuture<>();
        coordinators.findProducers(byProducerId.keySet(), found::complete, found::completeExceptionally);
        return found.thenCompose(outcomes -> {
            List<Integer> answered = new ArrayList<>();
            CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);
            for (var outcome : outcomes.entrySet()) {
                if (outcome.getValue()
                        instanceof Outcome.Reply<TransactionAnswer>(TransactionAnswer.ProducersFound known)) {
                    answered.add(outcome.getKey());
                    if (!known.byProducerId().isEmpty()) {
                        reading = reading.thenCompose(_ -> readLog(outcome.getKey(), byProducerId));
                    }
                }
            }
            TopicImage topic = views.get().image().topics().topic(coordinators.topic());
            var coordination =
                    new Coordination(topic == null ? 0 : topic.partitions().size(), answered);
            return reading.thenApply(_ -> new OpenTransaction.Answer(
                    coordination, endings.stream().map(PastEnding::ending).toList()));
        });
    }

    private CompletableFuture<Void> readLog(int coordinator, Map<Long, List<PastEnding>> byProducerId) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        coordinators.readLog(
                coordinator,
                state ->
                        byProducerId.getOrDefault(state.producerId(), List.of()).forEach(ending -> ending.see(state)),
                isWhole -> {
                    if (isWhole) {
                        done.complete(null);
                    } else {
                        done.completeExceptionally(new IOException("a transaction coordinator cannot read its log"));
                    }
                });
        return done;
    }
}
