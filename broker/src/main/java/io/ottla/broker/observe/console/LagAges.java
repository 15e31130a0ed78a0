package io.ottla.broker.observe.console;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.ToLongBiFunction;

/**
 * Finds the age of the first record that a group has not committed, by reading the record's batch. Each refresh of all
 * groups is a round. A round reads only a few batches, and takes other ages from earlier rounds. Its look-ups begin
 * where those of the round before ran out, so that each group gets its turn. For use by one thread.
 */
final class LagAges {
    /** The shortest time between two look-ups for the same group and partition. */
    private static final long FRESH_MS = 10_000;

    /** The longest pause between failed look-ups of the same record. */
    private static final long PAUSE_MAX_MS = 3_600_000;

    /** Returns the timestamp of the batch with the record at an offset. */
    private final ToLongBiFunction<Fetches.Source, Long> timestamps;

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
     * @param timestamp of the batch with the record at {@code offset}; {@link RecordBatch#NO_TIMESTAMP} if unknown
     * @param atMs the time of the look-up
     * @param pauseMs the time after which a failed look-up is repeated
     */
    private record Found(long offset, long timestamp, long atMs, long pauseMs) {
        boolean isFresh(long committed, long nowMs) {
            if (offset != committed) {
                return nowMs - atMs < FRESH_MS;
            }
            return timestamp != RecordBatch.NO_TIMESTAMP || nowMs - atMs < pauseMs;
        }
    }

    /** @param lookupsOfRound the number of look-ups in a round. Each may read a batch of a megabyte */
    LagAges(ClusterClient client, int lookupsOfRound) {
        this((source, offset) -> timestamp(client, source, offset), lookupsOfRound);
    }

    /** @param timestamps returns {@link RecordBatch#NO_TIMESTAMP} after a failure */
    LagAges(ToLongBiFunction<Fetches.Source, Long> timestamps, int lookupsOfRound) {
        this.timestamps = timestamps;
        this.lookupsOfRound = lookupsOfRound;
    }

    /** Begins a round. Forgets the ages that the last round did not ask for. */
    void begin(long atMs) {
        nowMs = atMs;
        lookupsLeft = lookupsOfRound;
        calls = 0;
        firstTurn = nextTurn;
        nextTurn = 0;
        known = next;
        next = new HashMap<>();
    }

    /**
     * The age of the batch with the record at {@code committed}. The record itself may be a little younger.
     *
     * @return empty if it is not known yet
     */
    OptionalLong lagMs(String group, Fetches.Source source, long committed) {
        Reader reader = new Reader(group, source.partition());
        Found found = known.get(reader);
        boolean isFresh = found != null && found.isFresh(committed, nowMs);
        calls++;
        if (!isFresh && source.leader() >= 0 && takeLookup()) {
            boolean hasFailed = found != null && found.offset() == committed;
            long pauseMs = hasFailed ? Math.min(2 * found.pauseMs(), PAUSE_MAX_MS) : FRESH_MS;
            found = new Found(committed, timestamps.applyAsLong(source, committed), nowMs, pauseMs);
        }
        if (found == null) {
            return OptionalLong.empty();
        }
        next.put(reader, found);
        if (found.timestamp() == RecordBatch.NO_TIMESTAMP) {
            return OptionalLong.empty();
        }
        // If the look-up was for another offset, the result is the lag at the time of the look-up.
        long untilMs = found.offset() == committed ? nowMs : found.atMs();
        return OptionalLong.of(Math.max(0, untilMs - found.timestamp()));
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

    /** Reads the batch at an offset. If retention has deleted it, reads the oldest batch that is left. */
    private static ByteBuffer firstBatch(ClusterClient client, Fetches.Source source, long offset)
            throws IOException, Refusal {
        long start = client.offsets(Map.of(source.leader(), List.of(source.partition())), ClusterClient.EARLIEST)
                .getOrDefault(source.partition(), offset);
        return Fetches.read(client, source, Math.max(start, offset), 1);
    }

    private static long timestamp(ClusterClient client, Fetches.Source source, long offset) {
        try {
            BatchCursor batches = new BatchCursor(firstBatch(client, source, offset));
            if (!batches.advance() || batches.batch().magic() != RecordBatch.MAGIC) {
                return RecordBatch.NO_TIMESTAMP;
            }
            RecordBatch batch = batches.batch();
            // A compacted batch can have a delete horizon in the place of its first timestamp.
            return batch.deleteHorizonMs().isPresent() ? batch.maxTimestamp() : batch.baseTimestamp();
        } catch (IOException | Refusal | MalformedMessage e) {
            return RecordBatch.NO_TIMESTAMP;
        }
    }
}
