package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.log.CompactionMarks;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.repair.SegmentRepair;
import io.ottla.storage.log.repair.SegmentRepair.Next;
import io.ottla.storage.log.repair.SourceTerms;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one {@link SegmentRepair} from its first step to the swap. It stays with a replica for as long as that delivers,
 * and then asks the next. So the sources may be damaged too, in other places. Owned by the partition's shard.
 *
 * <pre>
 *   copy ◄──► fetch, fill ──► catch up with the sources ──► store offsets ──► swap
 * </pre>
 */
final class RepairAttempt {
    /** Most damage is one batch. Each further fetch is twice as large. */
    private static final int FETCH_BYTES_MIN = 4 << 10;

    private static final int FETCH_BYTES_MAX = 1 << 20;
    private static final long WAIT_MS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(RepairAttempt.class);

    private final Partition partition;
    private final PartitionLog log;
    private final RepairTools tools;
    private final ShardTurn turn;
    private final DiskJob job;
    private final Holes holes;
    private final Consumer<End> then;
    private final SegmentRepair repair;

    /** The replicas that have failed at {@link #askedOffset}. */
    private final Set<Integer> failed = new HashSet<>();

    private long askedOffset = -1;
    private int sourceId = -1;
    private int fetchBytes = FETCH_BYTES_MIN;
    private boolean isUnusable;

    /** The worst marks of the sources so far. */
    private CompactionMarks sourceMarks = new CompactionMarks(0, Long.MAX_VALUE);

    private long sourceHighWatermark;
    private int sourceEpoch;

    sealed interface End {
        record Repaired() implements End {}

        /** The log has changed, or the disk is full. */
        record Interrupted() implements End {}

        /** No running replica has this offset. */
        record NoSource(long offset) implements End {}

        /** Only a cut and a new copy can mend the log. */
        record NeedsCopy(String reason) implements End {}
    }

    RepairAttempt(
            Partition partition, RepairTools tools, ShardTurn turn, DiskJob job, Holes holes, Consumer<End> then) {
        this.holes = holes;
        this.partition = partition;
        this.log = partition.log();
        this.tools = tools;
        this.turn = turn;
        this.job = job;
        this.then = then;
        this.repair = log.repairs().begin(turn.nowMs());
    }

    void start() {
        proceed(Next.COPY);
    }

    private void proceed(Next next) {
        if (hasEnded()) {
            return;
        }
        switch (next) {
            case COPY -> run(repair::copy);
            case FILL -> fetch();
            // The terms are wider once this replica is in sync.
            case TERMS_BROKEN -> askAnother(partition.leadership().inSync());
            case OTHER_HISTORY -> askAnother(true);
            case SWAP -> catchUp();
            case CUT -> giveUp(new End.NeedsCopy("the state of its producers was read from the damaged records"));
        }
    }

    private boolean isOpen() {
        return tools.table().online(partition.name()) == partition && partition.log() == log;
    }

    private boolean hasEnded() {
        boolean isOutdated = !isOpen() || !log.repairs().isCurrent(repair) || !job.mayRun(turn.steadyMs());
        if (isOutdated) {
            giveUp(new End.Interrupted());
        }
        return isOutdated;
    }

    private void run(Supplier<Next> step) {
        int bytesBefore = repair.writtenBytes();
        AtomicReference<Next> next = new AtomicReference<>();
        tools.table()
                .disk()
                .forFolder(log.folder().getParent())
                .submit(
                        () -> next.set(step.get()),
                        failure -> tools.table().shard().sendEvenIfFull(later -> {
                            if (failure.isPresent()) {
                                stepFailed(failure.get());
                            } else {
                                proceedAfter(
                                        job.done(repair.writtenBytes() - bytesBefore, turn.steadyMs()), next.get());
                            }
                        }));
    }

    private void proceedAfter(long pauseMs, Next next) {
        turn.timers().at(turn.nowMs() + pauseMs, nowMs -> proceed(next));
    }

    private void stepFailed(Throwable failure) {
        if (failure instanceof StorageFailure refused) {
            if (isOpen() && refused.outlastsItsFiles()) {
                tools.failures().failed(partition, refused, turn);
            }
            giveUp(new End.Interrupted());
        } else {
            LOG.warn("Could not write a repaired segment of {}", partition, failure);
            giveUp(new End.NeedsCopy("its segment could not be written again"));
        }
    }

    private void fetch() {
        if (askedOffset != repair.wanted().fromOffset()) {
            askedOffset = repair.wanted().fromOffset();
            failed.clear();
            isUnusable = false;
        }
        List<Integer> left = tools.sourcesOf(partition).stream()
                .filter(id -> !failed.contains(id))
                .toList();
        Optional<OffsetRange> hole = holes.givenUpAt(askedOffset);
        if (left.isEmpty() && hole.isPresent()) {
            sourceEpoch = partition.leadership().epoch();
            run(() -> repair.leaveOut(hole.get().toOffset()));
            return;
        }
        if (left.isEmpty()) {
            giveUp(
                    isUnusable
                            ? new End.NeedsCopy("no other replica has records that fit at offset " + askedOffset)
                            : new End.NoSource(askedOffset));
            return;
        }
        sourceId = left.contains(sourceId) ? sourceId : left.getFirst();
        int epoch = partition.leadership().epoch();
        tools.reads().ranges().read(partition, sourceId, askedOffset, fetchBytes, answer -> answered(answer, epoch));
    }

    private void answered(RangeReads.Answer answer, int askedEpoch) {
        if (hasEnded()) {
            return;
        }
        if (askedEpoch != partition.leadership().epoch()) {
            fetch();
        } else if (answer instanceof RangeReads.Sent sent) {
            fill(sent);
        } else {
            askAnother(answer == RangeReads.Unsent.FORBIDDEN);
        }
    }

    private void fill(RangeReads.Sent sent) {
        OffsetRange wanted = repair.wanted();
        boolean isLast = sent.batches().getLast().nextOffset() >= wanted.toOffset();
        fetchBytes = isLast ? FETCH_BYTES_MIN : Math.min(2 * fetchBytes, FETCH_BYTES_MAX);
        sourceMarks = new CompactionMarks(
                Math.max(sourceMarks.removedOffset(), sent.marks().removedOffset()),
                Math.min(sourceMarks.cleanedOffset(), sent.marks().cleanedOffset()));
        sourceHighWatermark = Math.max(sourceHighWatermark, sent.highWatermark());
        sourceEpoch = partition.leadership().epoch();

        boolean areInSync = partition.leadership().inSync() && tools.isInSync(partition, sourceId);
        SourceTerms terms = log.compactor().isCompacted()
                ? log.repairs().termsFor(wanted, sent.marks(), areInSync)
                : SourceTerms.ofPlainLog(
                        areInSync && sourceId == partition.leadership().leaderId());
        run(() -> repair.fill(sent.batches(), terms));
    }

    /** @param isLasting true if the source has the records, but will never do for a repair. A new copy comes from the leader */
    private void askAnother(boolean isLasting) {
        if (askedOffset == repair.wanted().fromOffset()) {
            failed.add(sourceId);
            isUnusable |= isLasting
                    && (sourceId == partition.leadership().leaderId()
                            || partition.leadership().leads());
        }
        fetch();
    }

    /** A source may have dropped values for later ones. Those must be on this disk before the old segment goes. */
    private void catchUp() {
        if (repair.differs() && log.compactor().isCompacted()) {
            if (sourceEpoch != partition.leadership().epoch()) {
                giveUp(new End.Interrupted());
                return;
            }
            if (log.highWatermark() < sourceHighWatermark || !log.flushes().demand(sourceHighWatermark)) {
                tools.table().touch(partition, turn);
                proceedAfter(WAIT_MS, Next.SWAP);
                return;
            }
            if (!tools.failures().guarded(partition, turn, this::adoptMarks, () -> false)) {
                giveUp(new End.Interrupted());
                return;
            }
        }
        tools.service().storeBeforeRepair(partition, this::swap);
    }

    private boolean adoptMarks() {
        log.repairs().adopt(repair, sourceMarks);
        return true;
    }

    private void swap() {
        if (hasEnded()) {
            return;
        }
        if (!tools.table().environment().files().canOpen(log.activeFile().path())) {
            proceedAfter(WAIT_MS, Next.SWAP);
            return;
        }
        boolean isDone = tools.failures()
                .guarded(partition, turn, () -> log.repairs().finish(repair, turn.nowMs()), () -> false);
        if (isDone) {
            tools.table().touch(partition, turn);
        }
        then.accept(isDone ? new End.Repaired() : new End.Interrupted());
    }

    /** The next start deletes the files of a log that is closed. */
    private void giveUp(End end) {
        if (isOpen()) {
            tools.failures().guarded(partition, turn, () -> log.repairs().discard(repair));
        }
        then.accept(end);
    }
}
