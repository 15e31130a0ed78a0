package io.ottla.testkit.aged;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** An {@link AgedLog} while it is written. Its time and its leader epoch follow from its size. Holds one segment in memory. */
final class GrowingLog {
    private static final int BATCH_BYTES_MAX = 1 << 20;
    private static final int INDEX_INTERVAL_BYTES = 4096;

    private final AgedLog recipe;
    private final AgedLog.Folder folder;
    private final RandomGenerator random;
    private final byte[] noise = new byte[BATCH_BYTES_MAX];
    private final ByteBuffer segment;
    private final ByteArrayOutputStream offsetIndex = new ByteArrayOutputStream();
    private final ByteArrayOutputStream timeIndex = new ByteArrayOutputStream();
    private final ByteArrayOutputStream abortedIndex = new ByteArrayOutputStream();
    private final SortedMap<Integer, Long> epochStarts = new TreeMap<>();

    private long sizeBytes;
    private long baseOffset;
    private long endOffset;
    private long committedRecords;
    private int indexedPosition;
    private long indexedMs;
    private long newestMs;
    private long offsetOfNewest;

    GrowingLog(AgedLog recipe, AgedLog.Folder folder) {
        this.recipe = recipe;
        this.folder = folder;
        random = new SplittableRandom(recipe.seed());
        random.nextBytes(noise);
        segment = ByteBuffer.allocate((int) Math.min(recipe.segmentBytes(), recipe.sizeBytes()) + BATCH_BYTES_MAX);
    }

    boolean isFull() {
        return sizeBytes >= recipe.sizeBytes();
    }

    long endOffset() {
        return endOffset;
    }

    long nowMs() {
        double shareLeft = Math.max(0, 1 - (double) sizeBytes / recipe.sizeBytes());
        return Math.max(0, recipe.endMs() - (long) (shareLeft * AgedLog.AGE.toMillis()));
    }

    RandomGenerator random() {
        return random;
    }

    /** Returns random bytes, much faster than drawing each. */
    ByteBuffer noise(int bytes) {
        return ByteBuffer.wrap(noise, random.nextInt(noise.length - bytes), bytes);
    }

    /** Leaves a gap, as compaction does. */
    void skip(int offsets) {
        endOffset += offsets;
    }

    void append(AgedBatch batch) throws IOException {
        makeRoom(batch.sizeBytes());
        write(batch);
        committedRecords += batch.count();
    }

    /** Puts the batch and its marker into one segment, so that no snapshot has an open transaction. */
    void appendTransaction(AgedBatch batch, long producerId, boolean commits) throws IOException {
        AgedBatch marker = AgedBatch.marker(producerId, commits);
        makeRoom(batch.sizeBytes() + marker.sizeBytes());
        long firstOffset = endOffset;
        write(batch.from(producerId).inTransaction());
        write(marker);
        if (commits) {
            committedRecords += batch.count();
        } else {
            // A version, the producer, the first and the last offset, and the last stable offset.
            abortedIndex.writeBytes(ByteBuffer.allocate(34)
                    .putShort((short) 0)
                    .putLong(producerId)
                    .putLong(firstOffset)
                    .putLong(endOffset - 1)
                    .putLong(endOffset)
                    .array());
        }
    }

    AgedLog.Written finish() throws IOException {
        closeSegment();
        StringBuilder text = new StringBuilder("0\n" + epochStarts.size() + "\n");
        epochStarts.forEach((epoch, startOffset) -> text.append(epoch + " " + startOffset + "\n"));
        folder.put("leader-epoch-checkpoint", StandardCharsets.UTF_8.encode(text.toString()));
        return new AgedLog.Written(baseOffset, endOffset, committedRecords);
    }

    private void makeRoom(int bytes) throws IOException {
        if (segment.position() > 0 && segment.position() + bytes > recipe.segmentBytes()) {
            closeSegment();
            baseOffset = endOffset;
        }
    }

    private void write(AgedBatch batch) {
        int epoch = (int) Math.min(recipe.epochs() - 1, sizeBytes * recipe.epochs() / recipe.sizeBytes());
        epochStarts.putIfAbsent(epoch, endOffset);
        int position = segment.position();
        sizeBytes += batch.sizeBytes();
        batch.writeTo(segment, endOffset, epoch, nowMs());
        endOffset += batch.count();
        if (position == 0 || nowMs() > newestMs) {
            newestMs = nowMs();
            offsetOfNewest = endOffset - 1;
        }
        if (position - indexedPosition > INDEX_INTERVAL_BYTES) {
            offsetIndex.writeBytes(ByteBuffer.allocate(8)
                    .putInt(Math.toIntExact(endOffset - 1 - baseOffset))
                    .putInt(position)
                    .array());
            indexedPosition = position;
            indexTime();
        }
    }

    private void indexTime() {
        if (timeIndex.size() == 0 || newestMs > indexedMs) {
            timeIndex.writeBytes(ByteBuffer.allocate(12)
                    .putLong(newestMs)
                    .putInt(Math.toIntExact(offsetOfNewest - baseOffset))
                    .array());
            indexedMs = newestMs;
        }
    }

    private void closeSegment() throws IOException {
        indexTime();
        folder.put(name(baseOffset, "log"), segment.flip());
        putIndex("index", offsetIndex);
        putIndex("timeindex", timeIndex);
        if (abortedIndex.size() > 0) {
            putIndex("txnindex", abortedIndex);
        }
        // All producers have expired, so a snapshot has only its version, its CRC and the count 0.
        ByteBuffer snapshot = ByteBuffer.allocate(10).putShort((short) 1).putInt(AgedBatch.crc(ByteBuffer.allocate(4)));
        folder.put(name(endOffset, "snapshot"), snapshot.clear());
        segment.clear();
        indexedPosition = 0;
    }

    private void putIndex(String suffix, ByteArrayOutputStream index) throws IOException {
        folder.put(name(baseOffset, suffix), ByteBuffer.wrap(index.toByteArray()));
        index.reset();
    }

    private static String name(long offset, String suffix) {
        return String.format(Locale.ROOT, "%020d.%s", offset, suffix);
    }
}
