package io.ottla.broker.status.lag;

import io.ottla.broker.peer.client.LedPartition;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Finds the age of the first record that a group has not committed, by reading the record's batch. Each refresh of all
 * groups is a round. A round reads only a few batches, and takes other ages from earlier rounds. Its look-ups begin
 * where those of the round before ran out, so that each group gets its turn. For use by one thread.
 */
public final class LagAges {
    /** The shortest time between two look-ups for the same group and partition. */
    private static final long FRESH_MS = 10_000;

    /** The longest pause between failed look-ups of the same record. */
    private static final long PAUSE_MAX_MS = 3_600_000;

    /** A look-up skips at most this many blank batches. The next one then counts like a record. */
    private static final int SKIPS_MAX = 10;

    private final Headers headers;

    /** The brokers that have not answered in this round. Each further look-up would wait for them again. */
    private final Set<Integer> silent = new HashSet<>();

    private final int lookupsOfRound;
    private Map<Reader, Found> known = Map.of();
    private Map<Reader, Found> next = new HashMap<>();
    private int lookupsLeft;
    private long nowMs;

    /** The number of calls of {@link #lagMs} in this round. All rounds ask in about the same order. */
    private int calls;

    /** The first call of this round that may look up an age. */
    private int firstTurn;

    /** The first call of this round for which no look-up was left; 0 if there is none. */
    private int nextTurn;

    private record Reader(String group, TopicPartition partition) {}

    /**
     * @param batch the first one from {@code offset} on that has records for consumers. If it is blank, the partition had none
     * @param atMs the time of the look-up
     * @param pauseMs the time after which a failed look-up is repeated
     */
    private record Found(long offset, BatchHeader batch, long atMs, long pauseMs) {
        boolean hasFailed() {
            return !batch.isBlank() && batch.timestamp() == RecordBatch.NO_TIMESTAMP;
        }

        boolean isFresh(long committed, long endOffset, long nowMs) {
            if (offset != committed) {
                return nowMs - atMs < FRESH_MS;
            }
            if (batch.isBlank()) {
                return endOffset <= batch.nextOffset();
            }
            return !hasFailed() || nowMs - atMs < pauseMs;
        }

        OptionalLong ageMs(long committed, long nowMs) {
            if (hasFailed()) {
                return OptionalLong.empty();
            }
            // If the look-up was for another offset, the result is the lag at the time of the look-up.
            long untilMs = offset == committed ? nowMs : atMs;
            return OptionalLong.of(batch.isBlank() ? 0 : Math.max(0, untilMs - batch.timestamp()));
        }
    }

    /** Reads the headers of batches. */
    @FunctionalInterface
    public interface Headers {
        /**
         * Returns the header of the batch with the record at an offset. If that is deleted, the next batch counts.
         *
         * @return {@link BatchHeader#UNKNOWN} if there is no such batch, or the leader refuses the read
         * @throws IOException when the leader does not answer
         */
        BatchHeader header(LedPartition source, long offset) throws IOException;
    }

    /** @param lookupsOfRound the number of look-ups in a round. Each may read a batch of a megabyte */
    public LagAges(Headers headers, int lookupsOfRound) {
        this.headers = headers;
        this.lookupsOfRound = lookupsOfRound;
    }

    /** Begins a round. Forgets the ages that the last round did not ask for. */
    public void begin(long atMs) {
        nowMs = atMs;
        lookupsLeft = lookupsOfRound;
        silent.clear();
        calls = 0;
        firstTurn = nextTurn;
        nextTurn = 0;
        known = next;
        next = new HashMap<>();
    }

    /**
     * Returns the lag of a group in a partition, with its age.
     *
     * @param endOffset negative if it is unknown
     */
    public Position position(String group, LedPartition source, long committed, long endOffset) {
        if (endOffset < 0) {
            return new Position(source.partition(), committed, OptionalLong.empty(), OptionalLong.empty());
        }
        long lag = Math.max(0, endOffset - committed);
        OptionalLong lagMs = lag == 0 ? OptionalLong.of(0) : lagMs(group, source, committed, endOffset);
        return new Position(source.partition(), committed, OptionalLong.of(lag), lagMs);
    }

    /**
     * Like {@link #position}, for a share group. Its lag leaves out records that are deleted or done, and so does not tell
     * where the partition ends.
     *
     * @param lag negative if it is unknown
     * @param endOffset may be unknown or outdated
     */
    public Position backlog(String group, LedPartition source, long startOffset, long lag, long endOffset) {
        if (startOffset < 0 || lag <= 0) {
            return position(group, source, startOffset, startOffset < 0 || lag < 0 ? -1 : startOffset);
        }
        OptionalLong lagMs = lagMs(group, source, startOffset, Math.max(endOffset, startOffset + lag));
        return new Position(source.partition(), startOffset, OptionalLong.of(lag), lagMs);
    }

    /**
     * The age of the batch with the first record from {@code committed} on. The record itself may be a little younger.
     *
     * @return empty if it is not known yet
     */
    OptionalLong lagMs(String group, LedPartition source, long committed, long endOffset) {
        Reader reader = new Reader(group, source.partition());
        Found found = known.get(reader);
        boolean isFresh = found != null && found.isFresh(committed, endOffset, nowMs);
        calls++;
        if (!isFresh && source.leader() >= 0 && !silent.contains(source.leader()) && takeLookup()) {
            boolean hasFailed = found != null && found.offset() == committed && found.hasFailed();
            long pauseMs = hasFailed ? Math.min(2 * found.pauseMs(), PAUSE_MAX_MS) : FRESH_MS;
            found = new Found(committed, lookUp(source, committed, endOffset), nowMs, pauseMs);
        }
        if (found == null) {
            return OptionalLong.empty();
        }
        next.put(reader, found);
        return found.ageMs(committed, nowMs);
    }

    private boolean takeLookup() {
        if (calls < firstTurn || nextTurn > 0) {
            return false;
        }
        if (lookupsLeft == 0) {
            nextTurn = calls;
            return false;
        }
        lookupsLeft--;
        return true;
    }

    /** Skips blank batches. A group that has read all records of a transaction often stands before its marker. */
    private BatchHeader lookUp(LedPartition source, long offset, long endOffset) {
        try {
            BatchHeader batch = headers.header(source, offset);
            for (int skipped = 0; batch.isBlank() && batch.nextOffset() < endOffset; skipped++) {
                if (skipped == SKIPS_MAX) {
                    return new BatchHeader(batch.timestamp(), batch.nextOffset(), false);
                }
                batch = headers.header(source, batch.nextOffset());
            }
            return batch;
        } catch (IOException e) {
            silent.add(source.leader());
            return BatchHeader.UNKNOWN;
        }
    }
}
