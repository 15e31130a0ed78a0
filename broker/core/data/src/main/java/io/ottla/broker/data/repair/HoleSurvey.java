package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.OffsetRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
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
 * pass: a replica that is offline, for example, may return with the records. A follower that is being rebuilt does
 * not count. It waits for this leader, whose repair has taken those of its records that fit.
 */
final class HoleSurvey {
    /** Sizes a fetch by its range. A fetch that is too small only takes more questions. */
    private static final int BYTES_PER_OFFSET = 1_024;

    private final Partition leader;
    private final RangeReads reads;
    private final List<Integer> running;
    private final int epoch;
    private final Consumer<HoleReport> then;
    private final Deque<OffsetRange> open;
    private final List<OffsetRange> holes = new ArrayList<>();

    /** Shows the {@link #holes}, and is handed out once they are complete. */
    private final HoleReport report;

    HoleSurvey(
            Partition leader, RangeReads reads, Peers peers, List<OffsetRange> unreadable, Consumer<HoleReport> then) {
        this.leader = leader;
        this.reads = reads;
        this.running = peers.running();
        this.epoch = leader.leadership().epoch();
        this.then = then;
        this.open = new ArrayDeque<>(unreadable);
        this.report = new HoleReport(Optional.empty(), unreadable, Collections.unmodifiableList(holes), peers.absent());
    }

    void run() {
        if (running.isEmpty()) {
            holes.addAll(open);
            open.clear();
        }
        if (open.isEmpty()) {
            then.accept(report);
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
        int maxBytes = Math.clamp((range.toOffset() - range.fromOffset()) * BYTES_PER_OFFSET, 1, reads.bytesMax());
        reads.peek(leader, running.get(index), range.fromOffset(), maxBytes, answer -> {
            // A new leader would take the next question for the position of this replica.
            if (answer.isEmpty() || leader.leadership().epoch() != epoch) {
                then.accept(HoleReport.refused(
                        "broker " + running.get(index) + " runs, but does not tell whether it has the records."
                                + " Bring its replica online, or stop that broker",
                        true));
                return;
            }
            ask(
                    index + 1,
                    range,
                    answer.filter(extent -> !extent.isUnfit())
                            .flatMap(extent -> recordsIn(extent, range))
                            .filter(found -> found.fromOffset() < earliest.fromOffset())
                            .orElse(earliest));
        });
    }

    /**
     * A removed tombstone counts as a record unless this log has applied it too. Otherwise, its key would return. The
     * replica that has compacted furthest waits for no other.
     */
    private Optional<OffsetRange> recordsIn(RangeReads.Extent answer, OffsetRange range) {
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
