package io.ottla.broker.coordinator.orphan;

import io.ottla.controller.image.PartitionRegistration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Collects the answers of all brokers to one list of questions. Owned by the shard that asks.
 *
 * <p>The followers of {@code __transaction_state} are asked too. One of them may have taken over from a coordinator,
 * while neither that coordinator nor this broker has heard of it.
 */
final class Inquiry {

    /** Limits the size of a request. Further questions wait for the next round. */
    static final int QUESTIONS_MAX = 10_000;

    private final List<Verdict> verdicts;
    private final Set<Integer> awaited = new TreeSet<>();

    /** The leader of each partition whose coordinator has not answered. */
    private final Map<Integer, Integer> unheard = new TreeMap<>();

    private boolean hasFailure;

    /**
     * @param coordinators the partitions of {@code __transaction_state}
     * @param isActive tells if a broker is registered and not fenced
     */
    Inquiry(int questions, Map<Integer, PartitionRegistration> coordinators, IntPredicate isActive) {
        verdicts = new ArrayList<>(Collections.nCopies(questions, Verdict.UNKNOWN));
        hasFailure = coordinators.isEmpty();
        coordinators.forEach((number, partition) -> {
            unheard.put(number, partition.leader());
            partition.replicas().toList().stream().filter(isActive::test).forEach(awaited::add);
        });
    }

    /** The brokers whose answers are missing. */
    List<Integer> awaited() {
        return List.copyOf(awaited);
    }

    /** @param answers empty if the broker has failed to answer */
    void answered(int broker, Optional<Answers> answers) {
        awaited.remove(broker);
        if (answers.isEmpty() || answers.get().verdicts().size() != verdicts.size()) {
            hasFailure = true;
            return;
        }
        answers.get().coordinators().forEach(number -> unheard.remove(number, broker));
        for (int place = 0; place < verdicts.size(); place++) {
            verdicts.set(place, verdicts.get(place).and(answers.get().verdicts().get(place)));
        }
    }

    /** The verdict on each question. Unless all have answered, only a claim counts. */
    List<Verdict> verdicts() {
        return awaited.isEmpty() && unheard.isEmpty() && !hasFailure
                ? List.copyOf(verdicts)
                : verdicts.stream().map(Verdict.UNSURE::and).toList();
    }
}
