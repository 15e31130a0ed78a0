package io.ottla.bench.load;

import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Makes record batches to send. The records look like JSON with words and numbers, so that they compress like those of
 * an application. The texts are the same in every run.
 */
public final class Payload {
    private static final long SEED = 20_260_101;
    private static final int WORDS = 2_000;
    /** The number of attempts to approach the wanted size of a compressed batch. */
    private static final int TRIES = 4;

    private Payload() {}

    /** A batch, and the count of its records. */
    record Batch(ByteBuffer bytes, int records) {}

    /** The values of {@code count} records, for a client that makes its own batches. */
    public static List<byte[]> values(int count, int recordBytes) {
        Random random = new Random(SEED);
        String[] words = words(random);
        return Stream.generate(() -> text(random, words, recordBytes))
                .limit(count)
                .toList();
    }

    /** A batch of {@code records} records of {@code recordBytes} bytes each. */
    static Batch ofRecords(int records, int recordBytes, Compression compression) {
        Random random = new Random(SEED);
        String[] words = words(random);
        BatchBuilder builder = new BatchBuilder().compression(compression);
        long now = System.currentTimeMillis();
        for (int i = 0; i < records; i++) {
            builder.append(now, null, text(random, words, recordBytes));
        }
        return new Batch(builder.build(), records);
    }

    /** A batch of {@code records} records, each with the content of a file as its value. */
    static Batch ofFile(int records, Path valueFile, Compression compression) {
        byte[] value;
        try {
            value = Files.readAllBytes(valueFile);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + valueFile, e);
        }
        BatchBuilder builder = new BatchBuilder().compression(compression);
        long now = System.currentTimeMillis();
        for (int i = 0; i < records; i++) {
            builder.append(now, null, value);
        }
        return new Batch(builder.build(), records);
    }

    /** A batch of {@code batchBytes} or a little less. It is larger only if a single record is already too large. */
    static Batch ofSize(int batchBytes, int recordBytes, Compression compression) {
        Batch batch = closeTo(batchBytes, recordBytes, compression);
        while (batch.bytes().remaining() > batchBytes && batch.records() > 1) {
            int fewer = batch.records() - Math.max(1, batch.records() / 100);
            batch = ofRecords(fewer, recordBytes, compression);
        }
        return batch;
    }

    private static Batch closeTo(int batchBytes, int recordBytes, Compression compression) {
        int records = Math.max(1, batchBytes / (recordBytes + 16));
        Batch best = ofRecords(records, recordBytes, compression);
        if (compression == Compression.NONE) {
            return best;
        }
        for (int i = 0; i < TRIES; i++) {
            records = Math.max(
                    1, (int) ((long) records * batchBytes / best.bytes().remaining()));
            Batch next = ofRecords(records, recordBytes, compression);
            if (next.bytes().remaining() > batchBytes) {
                records = records * 99 / 100;
                next = ofRecords(Math.max(1, records), recordBytes, compression);
            }
            best = next;
        }
        return best;
    }

    private static String[] words(Random random) {
        String[] words = new String[WORDS];
        for (int i = 0; i < WORDS; i++) {
            StringBuilder word = new StringBuilder();
            int letters = 3 + random.nextInt(8);
            for (int letter = 0; letter < letters; letter++) {
                word.append((char) ('a' + random.nextInt(26)));
            }
            words[i] = word.toString();
        }
        return words;
    }

    private static byte[] text(Random random, String[] words, int size) {
        StringBuilder text = new StringBuilder(size + 64);
        text.append("{\"id\":").append(random.nextInt(1_000_000_000)).append(",\"text\":\"");
        while (text.length() < size) {
            text.append(words[random.nextInt(WORDS)]).append(' ');
        }
        return text.substring(0, size).getBytes(StandardCharsets.US_ASCII);
    }
}
