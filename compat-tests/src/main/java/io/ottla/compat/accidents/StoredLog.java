package io.ottla.compat.accidents;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The folder of one replica, and the harm that can come to it while its broker is down. */
public record StoredLog(Path folder) {
    /** A batch begins with its offset (8 bytes), its length (4) and its leader epoch (4). Its CRC covers none of them. */
    private static final int LENGTH_AT = 8;

    static final int LEADER_EPOCH_AT = 12;
    static final int RECORDS_AT = 61;
    private static final int LAST_OFFSET_DELTA_AT = 23;

    /** A batch, which lies in its segment from the position {@code start} to just before {@code end}. */
    record Batch(int start, int end, long baseOffset, long lastOffset) {}

    static List<Batch> batchesOf(Path segment) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
        List<Batch> batches = new ArrayList<>();
        for (int start = 0; start < bytes.limit(); start = batches.getLast().end()) {
            int end = start + LEADER_EPOCH_AT + bytes.getInt(start + LENGTH_AT);
            long baseOffset = bytes.getLong(start);
            batches.add(new Batch(start, end, baseOffset, baseOffset + bytes.getInt(start + LAST_OFFSET_DELTA_AT)));
        }
        return batches;
    }

    /** Cuts the newest segment, as a power failure does with bytes that were not flushed. */
    void cutTo(int percent) throws IOException {
        try (FileChannel file = FileChannel.open(segments().getLast(), StandardOpenOption.WRITE)) {
            file.truncate(file.size() * percent / 100);
        }
    }

    /** Deletes a segment with its indexes. The oldest has the number 0. */
    public void deleteSegment(int number) throws IOException {
        String baseOffset = segments().get(number).getFileName().toString().replace(".log", "");
        for (String suffix : List.of(".log", ".index", ".timeindex")) {
            Files.deleteIfExists(folder.resolve(baseOffset + suffix));
        }
    }

    /** Flips a bit in the second batch, in the byte at {@code place}. */
    void flipBit(int place) throws IOException {
        Path oldest = segments().getFirst();
        byte[] bytes = Files.readAllBytes(oldest);
        int secondBatchAt = LEADER_EPOCH_AT + ByteBuffer.wrap(bytes).getInt(LENGTH_AT);
        bytes[secondBatchAt + place] ^= 1;
        Files.write(oldest, bytes);
    }

    /** The batches of all segments. */
    ByteBuffer batches() throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Path segment : segments()) {
            Files.copy(segment, all);
        }
        return ByteBuffer.wrap(all.toByteArray());
    }

    /** The files of the segments, the oldest first. */
    public List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
    }
}
