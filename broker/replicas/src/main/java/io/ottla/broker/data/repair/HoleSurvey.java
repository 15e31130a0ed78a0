package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.TrialReads;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.OffsetRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Finds the holes among the offsets that a leader cannot read: those that no running replica has either. An instance
 * serves one pass. Owned by the partition's shard.
 *
 * <pre>
 *   offset      3 4 5 6 7 8
 *   leader      x x x x x .     x: damaged
 *   follower    x x . x x .     The holes are 3 to 4, and 6 to 7.
 * </pre>
 *
 * <p>A follower answers with its first sound batches from the asked offset on. An error tells nothing, and ends the
 * pass: a replica that is offline, for example, may return with the records.
 */
final class HoleSurvey {
    private final Partition leader;
    private final TrialReads reads;
    private final List<Integer> running;
    private final int epoch;
    private final Consumer<Result> then;
    private final Deque<OffsetRange> open;
    private final List<OffsetRange> holes = new ArrayList<>();

    /** @param silentId the broker whose answer is missing. There are no holes then */
    record Result(List<OffsetRange> holes, OptionalInt silentId) {}

    /** @param running the other replicas whose brokers are active */
    HoleSurvey(
            Partition leader,
            TrialReads reads,
            List<Integer> running,
            List<OffsetRange> unreadable,
            Consumer<Result> then) {
        this.leader = leader;
        this.reads = reads;
        this.running = running;
        this.epoch = leader.leadership().epoch();
        this.then = then;
        this.open = new ArrayDeque<>(unreadable);
    }

    void run() {
        if (running.isEmpty()) {
            holes.addAll(open);
            open.clear();
        }
        if (open.isEmpty()) {
            then.accept(new Result(List.copyOf(holes), OptionalInt.empty()));
        } else {
            OffsetRange range = open.removeFirst();
            ask(0, range, new OffsetRange(range.toOffset(), Long.MAX_VALUE));
        }
    }

    /** @param earliest the first records from the range's start on that the replicas before {@code index} have */
    private void ask(int index, OffsetRange range, OffsetRange earliest) {
        if (index == running.size() || earliest.fromOffset() == range.fromOffset()) {
            pass(range, earliest);
            return;
        }
        reads.read(leader, running.get(index), range.fromOffset(), answer -> {
            // A new leader would take the next question for the position of this replica.
            if (answer.isEmpty() || leader.leadership().epoch() != epoch) {
                then.accept(new Result(List.of(), OptionalInt.of(running.get(index))));
                return;
            }
            ask(
                    index + 1,
                    range,
                    recordsIn(answer.get(), range)
                            .filter(found -> found.fromOffset() < earliest.fromOffset())
                            .orElse(earliest));
        });
    }

    /**
     * A removed tombstone counts as a record unless this log has applied it too. Otherwise, its key would return. The
     * replica that has compacted furthest waits for no other.
     */
    private Optional<OffsetRange> recordsIn(TrialReads.Delivered answer, OffsetRange range) {
        long cleanedOffset = leader.log().compactor().marks().get().cleanedOffset();
        long appliedOffset = Math.min(answer.appliedOffset(), range.toOffset());
        if (Math.max(range.fromOffset(), cleanedOffset) < appliedOffset) {
            return Optional.of(new OffsetRange(range.fromOffset(), appliedOffset));
        }
        long firstOffset = Math.max(range.fromOffset(), answer.firstOffset());
        return firstOffset < answer.endOffset()
                ? Optional.of(new OffsetRange(firstOffset, answer.endOffset()))
                : Optional.empty();
    }

    private void pass(OffsetRange range, OffsetRange found) {
        if (range.fromOffset() < found.fromOffset()) {
            holes.add(new OffsetRange(range.fromOffset(), found.fromOffset()));
        }
        if (found.toOffset() < range.toOffset()) {
            open.addFirst(new OffsetRange(found.toOffset(), range.toOffset()));
        }
        run();
    }
}
