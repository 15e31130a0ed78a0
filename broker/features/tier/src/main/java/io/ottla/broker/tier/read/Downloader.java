package io.ottla.broker.tier.read;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.IndexKind;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.segment.FileBudget;
import io.ottla.storage.segment.PinnedFile;
import io.ottla.wire.io.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Downloads the pieces of segments. Used by the store's threads, since it blocks. */
final class Downloader {
    /** Kafka knows this name, and so does not take the folder for that of a partition. */
    private static final String FOLDER = "remote-log-index-cache";

    private static final int KEPT_BUFFER_BYTES_MAX = 2 << 20;

    private final Bucket bucket;
    private final Disk disk;
    private final Queue<ByteBuffer> buffers = new ConcurrentLinkedQueue<>();
    private final AtomicLong files = new AtomicLong();
    private final LongAdder downloadedBytes = new LongAdder();

    Downloader(Bucket bucket, Disk disk) {
        this.bucket = bucket;
        this.disk = disk;
    }

    Bucket bucket() {
        return bucket;
    }

    long downloadedBytes() {
        return downloadedBytes.sum();
    }

    SegmentCuts cuts(RemoteSegment segment, int pieceBytes) throws IOException {
        return new SegmentCuts(
                segment,
                segment.sizeBytes() > pieceBytes ? bucket.indexOrNone(segment, IndexKind.OFFSET) : Bytes.EMPTY,
                pieceBytes);
    }

    /**
     * Reads and checks the batches that begin within {@code sizeBytes} after a cut. The piece ends before a bad batch. It
     * is copied to the data folder, unless the store is on a local disk itself.
     *
     * @param end the next cut
     * @param budget counts the piece's file
     * @throws BadBatchException when the first batch is bad
     */
    Piece piece(RemoteSegment segment, Cut start, Cut end, int sizeBytes, Path dataFolder, FileBudget budget)
            throws IOException {
        String key = bucket.keys().log(segment);
        Optional<DiskFile> local = bucket.store().openIfLocal(key);
        Optional<DiskFile> copy = local.isPresent() ? Optional.empty() : Optional.of(createFile(dataFolder));
        PinnedFile file = new PinnedFile(local.orElseGet(copy::orElseThrow), key, budget);
        boolean isFilled = false;
        try {
            Piece piece = new Piece(segment, start, file, local.isPresent() ? 0 : start.position());
            int endPosition = start.position() + sizeBytes;
            try (ObjectWindow window = window(segment, start, endPosition, copy)) {
                piece.fill(new CheckedBatches(window, start, end.position()), endPosition);
            }
            isFilled = true;
            return piece;
        } finally {
            if (!isFilled) {
                file.release();
            }
        }
    }

    /** Prepares to read the batches between a cut and a position with one request. */
    ObjectWindow window(RemoteSegment segment, Cut start, int endPosition, Optional<DiskFile> copy) {
        int plannedEnd = (int) Math.min(segment.sizeBytes(), (long) endPosition + CheckedBatches.LOOK_AHEAD_BYTES);
        return new ObjectWindow(this, segment, start.position(), plannedEnd, copy);
    }

    /** Creates a file without a name. The kernel frees it when it is closed, or the process is killed. */
    private DiskFile createFile(Path dataFolder) throws IOException {
        Path folder = dataFolder.resolve(FOLDER);
        // A data folder that has vanished must not return empty.
        if (disk.exists(dataFolder)) {
            disk.createFolders(folder);
        }
        DiskFile file = disk.open(folder.resolve(files.incrementAndGet() + ".tmp"), Disk.Mode.CREATE);
        try {
            // Other names are leftovers of a crash or of Kafka, or belong to files that are open already.
            for (String name : disk.list(folder)) {
                disk.delete(folder.resolve(name));
            }
            return file;
        } catch (IOException refused) {
            file.close();
            throw refused;
        }
    }

    ByteBuffer borrowBuffer() {
        return Objects.requireNonNullElse(buffers.poll(), Bytes.EMPTY);
    }

    /** Takes a window's buffer back, and counts its bytes. */
    void ended(ByteBuffer buffer, int readBytes) {
        downloadedBytes.add(readBytes);
        if (buffer.capacity() <= KEPT_BUFFER_BYTES_MAX) {
            buffers.add(buffer);
        }
    }
}
