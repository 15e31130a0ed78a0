package io.ottla.broker.coordinator.orphan;

import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.transaction.TransactionAnswer;
import io.ottla.broker.coordinator.transaction.TransactionCommand;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Answers one list of questions for the coordinators of this broker. Its steps run on several threads, one after the
 * other:
 *
 * <ol>
 *   <li>All coordinators look for the producers.
 *   <li>For a repeated question, the producer's coordinator makes sure that the transaction is over.
 *   <li>The coordinator's log tells how it has ended.
 * </ol>
 */
public final class OrphanJudge {

    private final TransactionCoordinators coordinators;
    private final ClusterImage image;
    private final List<Question> questions;
    private final Consumer<Optional<Answers>> then;
    private final List<Integer> answered = new ArrayList<>();
    private final List<Verdict> verdicts;

    /** A repeated question, by its place in the list. */
    private record Case(int place, String transactionalId) {}

    private OrphanJudge(
            TransactionCoordinators coordinators,
            ClusterImage image,
            List<Question> questions,
            Consumer<Optional<Answers>> then) {
        this.coordinators = coordinators;
        this.image = image;
        this.questions = questions;
        this.then = then;
        this.verdicts = new ArrayList<>(Collections.nCopies(questions.size(), Verdict.UNKNOWN));
    }

    /** @param then is called once, on any thread. It gets no answers while a coordinator is loading, for example */
    public static void answer(
            TransactionCoordinators coordinators,
            ClusterImage image,
            List<Question> questions,
            Consumer<Optional<Answers>> then) {
        OrphanJudge judge = new OrphanJudge(coordinators, image, questions, then);
        coordinators.findProducers(
                questions.stream().map(one -> one.producer().id()).collect(Collectors.toSet()),
                judge::found,
                judge::failed);
    }

    private void failed(Throwable cause) {
        then.accept(Optional.empty());
    }

    private void found(Map<Integer, Outcome<TransactionAnswer>> outcomes) {
        Map<Long, Transaction> byProducerId = new HashMap<>();
        for (var outcome : outcomes.entrySet()) {
            if (outcome.getValue() instanceof Outcome.Reply<TransactionAnswer> reply) {
                answered.add(outcome.getKey());
                byProducerId.putAll(((TransactionAnswer.ProducersFound) reply.response()).byProducerId());
            } else if (!outcome.getValue().equals(new Outcome.Reject<>(ErrorCode.NOT_COORDINATOR))) {
                then.accept(Optional.empty());
                return;
            }
        }
        List<Case> cases = new ArrayList<>();
        for (int place = 0; place < questions.size(); place++) {
            Question question = questions.get(place);
            Transaction known = byProducerId.get(question.producer().id());
            if (known != null) {
                verdicts.set(place, firstVerdict(question, known));
                if (verdicts.get(place) == Verdict.DISOWNED && question.isRepeated()) {
                    cases.add(new Case(place, known.transactionalId()));
                }
            }
        }
        coordinators.askAll(cases.stream().map(this::disowning).toList(), all -> disowned(cases, all), this::failed);
    }

    private Verdict firstVerdict(Question question, Transaction known) {
        if (known.claims(question.producer(), question.partition())) {
            return Verdict.CLAIMED;
        }
        // A deposed leader misses the markers that its successor gets.
        PartitionRegistration partition = image.topics()
                .partition(question.partition().topic(), question.partition().partition());
        return partition != null && partition.leaderEpoch() == question.leaderEpoch()
                ? Verdict.DISOWNED
                : Verdict.UNSURE;
    }

    private TransactionCommand.Disown disowning(Case one) {
        Question question = questions.get(one.place());
        return new TransactionCommand.Disown(one.transactionalId(), question.producer(), question.partition());
    }

    private void disowned(List<Case> cases, List<Outcome<TransactionAnswer>> outcomes) {
        Map<Integer, List<Integer>> byCoordinator = new TreeMap<>();
        for (int i = 0; i < cases.size(); i++) {
            Case one = cases.get(i);
            verdicts.set(one.place(), Verdict.UNSURE);
            if (outcomes.get(i) instanceof Outcome.Reply) {
                int coordinator =
                        coordinators.partitionOf(one.transactionalId()).partition();
                byCoordinator
                        .computeIfAbsent(coordinator, any -> new ArrayList<>())
                        .add(one.place());
            }
        }
        readLogs(byCoordinator.entrySet().iterator());
    }

    /** Reads each coordinator's log once, for the questions at the places that are listed with it. */
    private void readLogs(Iterator<Map.Entry<Integer, List<Integer>>> left) {
        if (!left.hasNext()) {
            then.accept(Optional.of(new Answers(answered, verdicts)));
            return;
        }
        Map.Entry<Integer, List<Integer>> next = left.next();
        Map<Integer, PastOutcome> byPlace = new HashMap<>();
        Map<Long, List<PastOutcome>> byProducerId = new HashMap<>();
        for (int place : next.getValue()) {
            Question question = questions.get(place);
            byPlace.put(place, new PastOutcome(question));
            byProducerId
                    .computeIfAbsent(question.producer().id(), any -> new ArrayList<>())
                    .add(byPlace.get(place));
        }
        coordinators.readLog(
                next.getKey(),
                state ->
                        byProducerId.getOrDefault(state.producerId(), List.of()).forEach(one -> one.see(state)),
                isWhole -> {
                    if (isWhole) {
                        byPlace.forEach((place, outcome) -> verdicts.set(place, outcome.verdict()));
                    }
                    readLogs(left);
                });
    }
}
