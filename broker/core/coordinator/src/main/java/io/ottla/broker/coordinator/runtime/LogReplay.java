package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.WaitingReader;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.ReadResult;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Bytes;
import io.ottla.wire.io.MalformedMessage;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Reads a coordinator's log from start to end, piece by piece. The partition's shard finds the next piece. A background
 * thread reads and decodes the piece, and sends it back to the shard in a message. Owned by the shard.
 *
 * <p>If the partition has other replicas, the replay waits at damage like any other reader. The coordinator would
 * otherwise serve an outdated state, although another replica has the records. The replay always waits at a read
 * error, which may pass.
 */
final class LogReplay<E extends CoordinatorEvent> {
    private static final int PIECE_BYTES = 512 * 1024;
    private static final long PAUSE_MS = 1_000;

    private final CoordinatorKind<?, E, ?> kind;
    private final ShardLogs logs;
    private final Partition partition;
    private final Target<E> target;
    private long nextOffset;

    /** True once the disk has refused a piece. Each later piece is checked first, as on a partition with other replicas. */
    private boolean hadReadError;

    /** The coordinator whose log is read. Called on the shard. */
    interface Target<E extends CoordinatorEvent> {
        /** True if the coordinator still needs the log. Otherwise the replay stops. */
        boolean wanted();

        void replay(LogPiece<E> piece);

        /** Called once, at the end of the log. */
        void replayed(ShardTurn turn);

        void unreadable(Throwable cause);
    }

    LogReplay(CoordinatorKind<?, E, ?> kind, ShardLogs logs, Partition partition, Target<E> target) {
        this.kind = kind;
        this.logs = logs;
        this.partition = partition;
        this.target = target;
        this.nextOffset = partition.log().logStartOffset();
    }

    /** Reads the next piece. Called on the shard. */
    void next(ShardTurn turn) {
        if (!target.wanted()) {
            return;
        }
        if (partition.leadership().replicated() || hadReadError) {
            logs.coldReads().read(partition.name(), nextOffset, PIECE_BYTES, turn, new CheckedReader(turn));
        } else {
            readNext(PIECE_BYTES, turn);
        }
    }

    private void tryLater(ShardTurn turn) {
        turn.timers().at(turn.nowMs() + PAUSE_MS, nowMs -> logs.shard().sendEvenIfFull(this::next));
    }

    private void readNext(int maxBytes, ShardTurn turn) {
        Optional<ReadResult> found = logs.failures().guarded(partition, turn, () -> find(maxBytes), Optional::empty);
        if (found.isEmpty() && partition.isOnline()) {
            // The read failed, but the partition is still online: a read error, or too many open files.
            tryLater(turn);
        }
        // An offline partition gives no result. Its coordinator has already ended.
        found.ifPresent(result -> {
            switch (result) {
                case LogSlice slice -> read(slice, turn);
                case ReadResult.OffsetOutOfRange outOfRange -> startAgain(outOfRange, turn);
            }
        });
    }

    /** Returns empty after a read error. */
    private Optional<ReadResult> find(int maxBytes) {
        PartitionLog log = partition.log();
        try {
            return Optional.of(log.read(nextOffset, maxBytes, AtLeast.ONE_BATCH, log.logEndOffset()));
        } catch (CorruptLogException damaged) {
            if (!damaged.damage().isReadError()) {
                throw damaged;
            }
            noteReadError();
            return Optional.empty();
        }
    }

    /** Lets the check of the next piece find the extent of the error, and report it. */
    private void noteReadError() {
        hadReadError = true;
        partition.log().coldReads().distrust();
    }

    /**
     * Goes on at the log's new start when retention has deleted the next records. A replay that starts now would not
     * read the deleted records either.
     */
    private void startAgain(ReadResult.OffsetOutOfRange outOfRange, ShardTurn turn) {
        if (nextOffset >= outOfRange.logStartOffset()) {
            target.unreadable(new IllegalStateException("the log has no records at offset " + nextOffset));
            return;
        }
        nextOffset = outOfRange.logStartOffset();
        next(turn);
    }

    private void read(LogSlice slice, ShardTurn turn) {
        if (slice.isEmpty()) {
            slice.release();
            target.replayed(turn);
            return;
        }
        Reading<E> reading = new Reading<>(slice, nextOffset, this);
        logs.diskThreads()
                .submit(reading, failure -> logs.shard().sendEvenIfFull(later -> arrived(reading, failure, later)));
    }

    private void arrived(Reading<E> reading, Optional<Throwable> failure, ShardTurn turn) {
        if (!target.wanted()) {
            return;
        }
        if (failure.isPresent() && failure.get() instanceof StorageFailure refused) {
            logs.failures().guarded(partition, turn, () -> {
                throw refused;
            });
        } else if (failure.isPresent()) {
            target.unreadable(failure.get());
        } else if (reading.isReadError) {
            noteReadError();
            tryLater(turn);
        } else if (reading.piece == null) {
            target.unreadable(reading.broken);
        } else if (reading.piece.damaged().isEmpty()) {
            replay(reading.piece, turn);
        } else if (partition.leadership().replicated()) {
            // The damage is newer than the last check. The next one notes it.
            partition.log().coldReads().distrust();
            tryLater(turn);
        } else if (kind.canLoseRecords()) {
            replay(reading.piece, turn);
        } else {
            target.unreadable(new MalformedMessage(
                    "the records at " + String.join(", ", reading.piece.damaged()) + " are damaged"));
        }
    }

    private void replay(LogPiece<E> piece, ShardTurn turn) {
        try {
            target.replay(piece);
        } catch (RuntimeException unforeseen) {
            target.unreadable(unforeseen);
            return;
        }
        // The header of a damaged batch may claim offsets beyond the log's end.
        nextOffset = Math.min(piece.nextOffset(), partition.log().logEndOffset());
        next(turn);
    }

    /** Reads the next piece once its batches are checked. */
    private final class CheckedReader implements WaitingReader {
        private final ShardTurn turn;

        private CheckedReader(ShardTurn turn) {
            this.turn = turn;
        }

        @Override
        public void read(Partition found, long startOffset, int maxBytes, ShardTurn now) {
            if (target.wanted()) {
                nextOffset = startOffset;
                readNext(maxBytes, now);
            }
        }

        @Override
        public void failed(ErrorCode error) {
            if (error == ErrorCode.CORRUPT_MESSAGE && !partition.leadership().replicated()) {
                // No repair will come. The batch is read alone, since a bad sector may follow it.
                logs.shard().sendEvenIfFull(later -> readNext(1, later));
            } else {
                tryLater(turn);
            }
        }
    }

    /** Reads one piece on a background thread. The shard uses the result after {@link #run} has ended. */
    private static final class Reading<E extends CoordinatorEvent> implements Runnable {
        private final LogSlice slice;
        private final long fromOffset;
        private final LogReplay<E> replay;
        private LogPiece<E> piece;
        private Throwable broken;
        private boolean isReadError;

        private Reading(LogSlice slice, long fromOffset, LogReplay<E> replay) {
            this.slice = slice;
            this.fromOffset = fromOffset;
            this.replay = replay;
        }

        @Override
        public void run() {
            try {
                ByteBuffer bytes = Bytes.allocate(slice.sizeInBytes());
                slice.copyTo(bytes);
                LogPiece<E> read = LogPiece.read(bytes.flip(), fromOffset, replay.kind);
                if (read.nextOffset() <= fromOffset) {
                    throw new IllegalStateException("the log has no complete batch at offset " + fromOffset);
                }
                piece = read;
            } catch (EOFException truncated) {
                broken = truncated;
            } catch (IOException refused) {
                isReadError = Sectors.isReadError(refused);
                if (!isReadError) {
                    throw new StorageFailure(
                            replay.partition.log().folder().getParent(), "reading " + replay.partition, refused);
                }
            } catch (RuntimeException malformed) {
                broken = malformed;
            } finally {
                slice.release();
            }
        }
    }
}
