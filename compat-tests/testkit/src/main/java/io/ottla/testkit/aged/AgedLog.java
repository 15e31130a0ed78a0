package io.ottla.testkit.aged;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * The recipe for the folder of one replica, as Kafka leaves it at a clean stop. Equal recipes give equal bytes.
 *
 * @param sizeBytes the least size of all batches together
 * @param segmentBytes the largest size of a segment with several batches. With 1, each batch has its own segment
 * @param epochs the number of leader epochs, which begin at 0 and have equal shares of the log
 * @param endMs the time of the last records. The first ones are {@link #AGE} older
 */
public record AgedLog(Content content, long sizeBytes, int segmentBytes, int epochs, long endMs, long seed) {
    public static final Duration AGE = Duration.ofDays(3 * 365);

    /** Takes each file once and whole, so that a simulated disk can stand in for a real one. */
    public interface Folder {
        /** @param bytes valid only during the call */
        void put(String name, ByteBuffer bytes) throws IOException;
    }

    /**
     * Facts about a written log, which starts at offset 0.
     *
     * @param committedRecords the number that a consumer with {@code read_committed} gets
     */
    public record Written(long activeBaseOffset, long logEndOffset, long committedRecords) {}

    /** Writes the segments with their indexes and snapshots, and the leader epochs, but no {@code partition.metadata}. */
    public Written writeTo(Folder folder) throws IOException {
        GrowingLog log = new GrowingLog(this, folder);
        for (long step = 0; !log.isFull(); step++) {
            content.append(log, step);
        }
        return log.finish();
    }

    /** Writes the same files into each of these folders. */
    public Written writeTo(List<Path> replicas) throws IOException {
        return writeTo((name, bytes) -> {
            for (Path replica : replicas) {
                try (FileChannel file = FileChannel.open(
                        replica.resolve(name), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                    for (ByteBuffer rest = bytes.duplicate(); rest.hasRemaining(); ) {
                        file.write(rest);
                    }
                }
            }
        });
    }
}
