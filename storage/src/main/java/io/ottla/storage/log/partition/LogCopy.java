package io.ottla.storage.log.partition;

import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.log.CutRecords;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.Bytes;
import io.ottla.wire.io.MalformedMessage;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Copies a log to another data folder while the log still gets new records. The caller reads slices of the log and adds
 * them in order, until the copy has all records. One thread at a time may use it.
 *
 * <p>The copy sums up the checksums of the batches that it gets, and {@link #verify} compares that with its files. So it
 * notices any changed or missing batch, but carries over damage that the log has had before.
 */
public final class LogCopy {
    /** A replicated batch keeps its own epoch. */
    private static final int NO_EPOCH = -1;

    private static final int KEPT_BYTES_MAX = 1 << 20;

    /** One buffer for each thread that copies, since there may be thousands of copies. */
    private static final ThreadLocal<ByteBuffer> BUFFERS = ThreadLocal.withInitial(() -> Bytes.EMPTY);

    private final PartitionLog copy;
    private final LogEnvironment environment;

    private long addedDigest;
    private long verifiedDigest;
    private long verifiedOffset;
    private boolean hasCheckpoint;
    /** Null unless the copy is from an earlier run. */
    private CopyCheckpoint resumed;

    /**
     * @param copy the log to write to, which is empty or has the first part of the copied log
     * @param environment the environment of the copy; no other log may use it
     */
    public LogCopy(PartitionLog copy, LogEnvironment environment) {
        this.copy = copy;
        this.environment = environment;
        environment.files().forceBeforeClosing();
    }

    /** Goes on with the copy of an earlier run. Before it adds records, the caller checks that it {@link #isStartOf} the log. */
    public void resumeAt(CopyCheckpoint checkpoint, long nowMs) {
        resumed = checkpoint;
        hasCheckpoint = true;
        addedDigest = checkpoint.digest();
        copy.truncateTo(checkpoint.endOffset(), nowMs);
        deleteRemovedFiles();
        deleteCutRecords();
    }

    /** The log still has the records that a recovery has cut off the copy. Its own cut files are copied again. */
    private void deleteCutRecords() {
        try {
            for (String name : environment.disk().list(folder())) {
                if (name.contains(CutRecords.MARK)) {
                    environment.disk().delete(folder().resolve(name));
                }
            }
        } catch (IOException refused) {
            throw failure("changing", refused);
        }
    }

    /**
     * True if the log has the last batch of a resumed copy, and all tombstones and markers that the copy needs. As between
     * replicas, the earlier batches then agree too. For the log's owner.
     */
    public boolean isStartOf(PartitionLog log) {
        long lastOffset = endOffset() - 1;
        if (copy.logStartOffset() > log.tier().localStartOffset()
                || !resumed.hasRestIn(log)
                || !resumed.isAsCleanAs(log)) {
            return false;
        }
        try {
            Part own = partOf(copy, lastOffset, 1);
            return own.nextOffset() > lastOffset && own.equals(partOf(log, lastOffset, 1));
        } catch (IOException | CorruptLogException | MalformedMessage unreadable) {
            return false;
        }
    }

    /** True if all records were read back. */
    public boolean isVerified() {
        return verifiedOffset >= endOffset();
    }

    /** Reads back about {@code maxBytes} more. Returns false if the files turn out to differ from the added batches. */
    public boolean verify(int maxBytes) {
        try {
            long fromOffset = Math.max(verifiedOffset, copy.tier().localStartOffset());
            Part part = partOf(copy, fromOffset, maxBytes);
            verifiedDigest += part.digest();
            verifiedOffset = part.nextOffset() > fromOffset ? Math.min(part.nextOffset(), endOffset()) : endOffset();
            return !isVerified() || verifiedDigest == addedDigest;
        } catch (CorruptLogException | MalformedMessage | EOFException damaged) {
            return false;
        } catch (IOException refused) {
            throw failure("checking", refused);
        }
    }

    /** The whole batches of one read. */
    private record Part(long nextOffset, long digest) {}

    private Part partOf(PartitionLog log, long fromOffset, int maxBytes) throws IOException {
        Part part = new Part(fromOffset, 0);
        if (log.read(fromOffset, maxBytes, AtLeast.ONE_BATCH, log.logEndOffset()) instanceof LogSlice slice
                && !slice.isEmpty()) {
            try {
                BatchCursor batches = new BatchCursor(read(slice));
                while (batches.advance()) {
                    RecordBatch batch = LegacyBatch.upgraded(batches.batch());
                    part = new Part(batch.nextOffset(), part.digest() + checksumOf(batch));
                }
            } finally {
                slice.release();
            }
        }
        return part;
    }

    /** Unlike the batch's own CRC, this covers its offset and its leader epoch. */
    private static long checksumOf(RecordBatch batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.bytes());
        return crc.getValue();
    }

    /** The log is copied up to this offset. */
    public long endOffset() {
        return copy.logEndOffset();
    }

    public long sizeBytes() {
        return copy.sizeBytes();
    }

    public Path folder() {
        return copy.folder();
    }

    /** True if the target's volume has room for {@code bytes} more. */
    public boolean hasRoomFor(long bytes, long nowMs) {
        return copy.space().admitsCopy(bytes, nowMs);
    }

    /** @throws Shortage when the target's volume has no room for {@code bytes} more */
    public void requireRoomFor(long bytes, long nowMs) {
        if (!hasRoomFor(bytes, nowMs)) {
            throw new Shortage(
                    folder().toAbsolutePath().getParent(),
                    "copying " + copy.partition(),
                    new DiskFullException(folder(), null));
        }
    }

    /**
     * Adds the whole batches of a slice. Normally the slice begins at {@link #endOffset}. If the log has deleted the
     * records there, the slice begins at the log's start. The copy then drops its records and starts again.
     *
     * @param fromOffset the offset that the slice was read from
     * @param logEndOffset the log's end. After an empty slice, the copy ends there too
     * @throws IOException when the log cannot be read
     * @throws StorageFailure when the copy cannot be written
     */
    public void add(LogSlice slice, long fromOffset, long logEndOffset, long nowMs) throws IOException {
        if (slice.isEmpty()) {
            if (fromOffset > endOffset()) {
                restartAt(fromOffset, nowMs);
            }
            // After a power failure, the log may end with a gap and an empty segment. The copy gets the same end.
            copy.skipTo(logEndOffset, nowMs);
            return;
        }
        BatchCursor batches = new BatchCursor(read(slice));
        boolean anew = fromOffset > endOffset() || copy.sizeBytes() == 0;
        List<Part> staged = new ArrayList<>();
        try {
            while (batches.advance()) {
                RecordBatch batch = LegacyBatch.upgraded(batches.batch());
                if (anew) {
                    // Readers may start at fromOffset even if compaction has left no record there.
                    restartAt(Math.min(fromOffset, batch.baseOffset()), nowMs);
                    anew = false;
                }
                staged.add(new Part(batch.nextOffset(), checksumOf(batch)));
                stage(batch, nowMs);
            }
            copy.write();
        } finally {
            // After a shortage, only some of the batches are written.
            addedDigest += staged.stream()
                    .filter(part -> part.nextOffset() <= endOffset())
                    .mapToLong(Part::digest)
                    .sum();
        }
    }

    private void stage(RecordBatch batch, long nowMs) {
        if (copy.stage(batch.bytes(), AppendOrigin.REPLICATION, NO_EPOCH, nowMs)
                instanceof StageResult.Rejected rejected) {
            throw new IllegalStateException("A batch of " + copy.partition() + " at offset " + batch.baseOffset()
                    + " cannot be added to the copy: " + rejected.message());
        }
    }

    private ByteBuffer read(LogSlice slice) throws IOException {
        ByteBuffer buffer = BUFFERS.get();
        if (buffer.capacity() < slice.sizeInBytes()) {
            buffer = Bytes.allocate(slice.sizeInBytes());
            if (buffer.capacity() <= KEPT_BYTES_MAX) {
                BUFFERS.set(buffer);
            }
        }
        buffer.clear();
        slice.copyTo(buffer);
        return buffer.flip();
    }

    /** Removes what was copied. The copy then begins at {@code offset}. */
    public void restartAt(long offset, long nowMs) {
        forgetAll();
        if (copy.logEndOffset() != offset || copy.sizeBytes() > 0) {
            copy.truncateFullyAndStartAt(offset, nowMs);
            deleteRemovedFiles();
        }
    }

    /** Removes what was copied. The copy then continues after the log's records in the bucket. */
    public void continueAfter(LogPast past, long nowMs) {
        forgetAll();
        copy.continueAfter(past, nowMs);
        deleteRemovedFiles();
    }

    private void forgetAll() {
        deleteCheckpoint();
        addedDigest = 0;
        verifiedDigest = 0;
        verifiedOffset = 0;
    }

    private void deleteCheckpoint() {
        try {
            if (hasCheckpoint) {
                CopyCheckpoint.delete(environment.disk(), folder());
                hasCheckpoint = false;
            }
        } catch (IOException refused) {
            throw failure("changing", refused);
        }
    }

    /** Describes the present progress. For the log's owner. */
    public CopyCheckpoint checkpointIn(PartitionLog log) {
        long closedOffset = log.activeFile().baseOffset();
        return new CopyCheckpoint(
                endOffset(),
                addedDigest,
                closedOffset,
                log.compactor().bytesOfSegments(endOffset(), closedOffset),
                log.compactor().cleanedOffset().orElse(0));
    }

    /** Syncs the copy to disk, and lets the next start go on from its end. */
    public void store(CopyCheckpoint checkpoint) {
        flush();
        hasCheckpoint = true;
        try {
            checkpoint.write(environment.disk(), folder());
        } catch (IOException refused) {
            throw failure("storing", refused);
        }
    }

    private StorageFailure failure(String work, IOException refused) {
        return StorageFailure.of(
                folder().toAbsolutePath().getParent(), work + " the copy of " + copy.partition(), refused);
    }

    /** Copies have no readers, so the files can be deleted at once. */
    private void deleteRemovedFiles() {
        environment.deletions().takeAll().forEach(deletion -> deletion.run(environment.disk()));
    }

    /**
     * Copies the {@code .cut-<time>} files of the log in {@code folder}. They have the records that were cut off the log.
     */
    public void addCutRecords(Path folder) {
        CutRecords.copyAll(environment.disk(), folder, copy.folder());
    }

    /**
     * Passes on what the log knows of its gaps, once all records are copied. That includes the leader epochs: the batches
     * do not tell where an epoch began whose first records are compacted away.
     */
    public void addMarksOf(PartitionLog log) {
        copy.epochs().clear();
        log.epochs().entries().forEach(entry -> copy.epochs().assign(entry.epoch(), entry.startOffset()));
        log.cuts().gaps().source().ifPresent(copy.cuts().gaps()::note);
        log.compactor().marks().copyTo(copy.compactor().marks());
        copy.arrivals().copy(log.arrivals().get(), 0);
    }

    /** Syncs the copy to disk. */
    public void flush() {
        copy.flushes().flushAll();
    }

    /**
     * Closes the copy cleanly and durably.
     *
     * @param producers the producers of the log. The copy may lack producers whose records were deleted. The copy then
     *     stores a snapshot of all producers, for the next recovery
     */
    public void close(ProducerStateTable producers, long nowMs) {
        ProducerSnapshot known = producers.snapshot();
        if (!copy.producers().snapshot().equals(known)) {
            copy.producers().restore(known, copy.logEndOffset());
            copy.roll(nowMs);
        }
        deleteCheckpoint();
        long writtenBytes = sizeBytes();
        copy.closing().close();
        requireStored(writtenBytes);
    }

    /** A copy may take hours, and a recovery would take a segment that was removed meanwhile for a gap. */
    private void requireStored(long writtenBytes) {
        try {
            long storedBytes = 0;
            for (String name : environment.disk().list(folder())) {
                if (name.endsWith(".log")) {
                    storedBytes +=
                            environment.disk().stat(folder().resolve(name)).sizeBytes();
                }
            }
            if (storedBytes < writtenBytes) {
                throw new NoSuchFileException("a segment of " + folder());
            }
        } catch (IOException refused) {
            throw failure("checking", refused);
        }
    }

    /** Closes the copy without finishing it. */
    public void abandon() {
        copy.closing().abandon();
    }
}
