package io.ottla.storage.log.partition;

import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.log.CutRecords;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Copies a log to another data folder while the log still gets new records. The caller reads slices of the log and adds
 * them in order, until the copy has all records. One thread at a time may use it.
 */
public final class LogCopy {
    /** A replicated batch keeps its own epoch. */
    private static final int NO_EPOCH = -1;

    private static final int KEPT_BYTES_MAX = 1 << 20;

    /** One buffer for each thread that copies, since there may be thousands of copies. */
    private static final ThreadLocal<ByteBuffer> BUFFERS = ThreadLocal.withInitial(() -> Bytes.EMPTY);

    private final PartitionLog copy;
    private final LogEnvironment environment;

    /**
     * @param copy the log to write to, which is empty or has the first part of the copied log
     * @param environment the environment of the copy; no other log may use it
     */
    public LogCopy(PartitionLog copy, LogEnvironment environment) {
        this.copy = copy;
        this.environment = environment;
        environment.files().forceBeforeClosing();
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
        while (batches.advance()) {
            RecordBatch batch = LegacyBatch.upgraded(batches.batch());
            if (anew) {
                // Readers may start at fromOffset even if compaction has left no record there.
                restartAt(Math.min(fromOffset, batch.baseOffset()), nowMs);
                anew = false;
            }
            if (copy.stage(batch.bytes(), AppendOrigin.REPLICATION, NO_EPOCH, nowMs)
                    instanceof StageResult.Rejected rejected) {
                throw new IllegalStateException("A batch of " + copy.partition() + " at offset " + batch.baseOffset()
                        + " cannot be added to the copy: " + rejected.message());
            }
        }
        copy.write();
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
        if (copy.logEndOffset() != offset || copy.sizeBytes() > 0) {
            copy.truncateFullyAndStartAt(offset, nowMs);
            deleteRemovedFiles();
        }
    }

    /** Removes what was copied. The copy then continues after the log's records in the bucket. */
    public void continueAfter(LogPast past, long nowMs) {
        copy.continueAfter(past, nowMs);
        deleteRemovedFiles();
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

    /** Passes on what the log knows of its gaps. */
    public void addMarksOf(PartitionLog log) {
        log.cuts().gaps().source().ifPresent(copy.cuts().gaps()::note);
        log.compactor().marks().copyTo(copy.compactor().marks());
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
            throw StorageFailure.of(
                    folder().toAbsolutePath().getParent(), "checking the copy of " + copy.partition(), refused);
        }
    }

    /** Closes the copy without finishing it. */
    public void abandon() {
        copy.closing().abandon();
    }
}
