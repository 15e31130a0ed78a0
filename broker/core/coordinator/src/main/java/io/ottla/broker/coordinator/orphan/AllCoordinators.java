package io.ottla.broker.coordinator.orphan;

import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.ListTransactionsResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Puts questions to the transaction coordinators of the whole cluster. Any shard may use it.
 *
 * @param others empty if no other broker can join this one
 */
public record AllCoordinators(TransactionCoordinators own, Supplier<ClusterView> views, Optional<OtherBrokers> others) {

    /** Call this on {@code shard}. There, {@code then} gets a verdict for each question. */
    void ask(List<Question> questions, Shard shard, Consumer<List<Verdict>> then) {
        ClusterView view = views.get();
        ClusterImage image = view.image();
        TopicImage states = image.topics().topic(own.topic());
        Inquiry inquiry =
                new Inquiry(questions.size(), states == null ? Map.of() : states.partitions(), image.nodes()::isActive);
        Runnable conclusion = () -> {
            if (inquiry.awaited().isEmpty()) {
                then.accept(inquiry.verdicts());
            }
        };
        conclusion.run();
        for (int broker : inquiry.awaited()) {
            Consumer<Optional<Answers>> answer = answers -> shard.sendEvenIfFull(turn -> {
                inquiry.answered(broker, answers);
                conclusion.run();
            });
            if (broker == view.nodeId()) {
                OrphanJudge.answer(own, image, questions, answer);
            } else {
                call(broker, questions, answer);
            }
        }
    }

    private void call(int broker, List<Question> questions, Consumer<Optional<Answers>> answer) {
        Optional<PeerAddress> address = others.flatMap(brokers -> brokers.addressOf(broker));
        if (address.isEmpty()) {
            answer.accept(Optional.empty());
            return;
        }
        PeerCall<ListTransactionsResponse> call = new PeerCall<>(
                ApiKey.LIST_TRANSACTIONS,
                ApiKey.LIST_TRANSACTIONS.versions(),
                version -> OrphanField.request(questions),
                ListTransactionsResponse::read,
                others.get().timeoutMs());
        others.get()
                .peers()
                .call(
                        address.get(),
                        call,
                        outcome -> answer.accept(
                                outcome instanceof Outcome.Answered<ListTransactionsResponse> answered
                                        ? OrphanField.answersIn(answered.response())
                                        : Optional.empty()));
    }
}
