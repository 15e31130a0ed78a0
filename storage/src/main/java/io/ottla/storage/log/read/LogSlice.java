package io.ottla.storage.log.read;

import io.ottla.storage.log.environment.LastWrites;
import io.ottla.storage.segment.FileBudget;
import io.ottla.storage.segment.PinnedFile;
import io.ottla.wire.io.Bytes;
import io.ottla.wire.io.Records;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.function.Predicate;

/**
 * A range of a segment's file that starts with a batch. It keeps the file open until {@link #release}, even if the
 * segment is deleted. Any thread may send it, one at a time.
 *
 * <p>If the reader's limit of bytes cuts the slice short, its last batch may be incomplete. Clients expect that, since
 * Kafka does the same.
 *
 * <p>A bad sector can fail a slice in the middle of a response. The log then checks its records before the next read.
 */
public final class LogSlice implements Records, ReadResult {
    private final PinnedFile file;
    /** The same bytes in memory, or null. */
    private final LastWrites.Copy copy;

    private final long segmentBaseOffset;
    private final long position;
    private final int sizeInBytes;
    private final boolean followed;

    LogSlice(
            PinnedFile pinned,
            LastWrites.Copy copy,
            long segmentBaseOffset,
            long position,
            int sizeInBytes,
            boolean followed) {
        this.file = pinned;
        this.copy = copy;
        this.segmentBaseOffset = segmentBaseOffset;
        this.position = position;
        this.sizeInBytes = sizeInBytes;
        this.followed = followed;
        if (pinned != null) {
            pinned.addReader();
        }
    }

    /** A slice of a file with remote records. It pins the file, and counts as {@linkplain #isFollowed followed}. */
    public static LogSlice ofRemote(PinnedFile file, long segmentBaseOffset, long position, int sizeInBytes) {
        return sizeInBytes == 0
                ? empty(segmentBaseOffset, position)
                : new LogSlice(file.pin(), null, segmentBaseOffset, position, sizeInBytes, true);
    }

    /** An empty slice. It need not be released. */
    static LogSlice empty(long segmentBaseOffset, long position) {
        return new LogSlice(null, null, segmentBaseOffset, position, 0, false);
    }

    @Override
    public int sizeInBytes() {
        return sizeInBytes;
    }

    public boolean isEmpty() {
        return sizeInBytes == 0;
    }

    /**
     * True if the next segment has more records for the reader. Then a fetch returns this slice without waiting for
     * {@code fetch.min.bytes}. Waiting would be useless, because new records are not appended to this segment.
     */
    public boolean isFollowed() {
        return followed;
    }

    /** True if this slice has a file, and counts in such a budget. */
    public boolean countsIn(Predicate<FileBudget> budget) {
        return file != null && budget.test(file.budget());
    }

    /** The base offset of the segment. */
    public long segmentBaseOffset() {
        return segmentBaseOffset;
    }

    /** The position in the segment's file at which the slice starts. */
    public long position() {
        return position;
    }

    /**
     * Sends bytes after the first {@code alreadySent} ones. Returns how many {@code target} took.
     *
     * @throws EOFException when the log was truncated meanwhile
     */
    public long transferTo(long alreadySent, WritableByteChannel target) throws IOException {
        long left = sizeInBytes - alreadySent;
        if (left <= 0) {
            return 0;
        }
        long start = position + alreadySent;
        long sent;
        try {
            sent = file.file().transferTo(start, left, target);
        } catch (IOException failed) {
            file.noteFailedRead();
            throw failed;
        }
        if (sent <= 0 && file.file().size() <= start) {
            throw new EOFException("the log was truncated while a slice of it was being sent");
        }
        return sent;
    }

    /**
     * Copies the bytes to {@code target}, which must have room for all of them.
     *
     * @throws EOFException when the log was truncated meanwhile
     */
    public void copyTo(ByteBuffer target) throws IOException {
        copyTo(target, 0, sizeInBytes);
    }

    /**
     * Copies {@code bytes} bytes after the first {@code alreadyCopied} ones to {@code target}, which must have room for
     * them.
     *
     * @throws EOFException when the log was truncated meanwhile
     */
    public void copyTo(ByteBuffer target, int alreadyCopied, int bytes) throws IOException {
        if (bytes == 0) {
            return;
        }
        if (copy != null) {
            copy.copyTo(target, position + alreadyCopied, bytes);
            return;
        }
        int limit = target.limit();
        target.limit(target.position() + bytes);
        int count;
        try {
            count = file.file().read(position + alreadyCopied, target);
        } catch (IOException failed) {
            file.noteFailedRead();
            throw failed;
        }
        target.limit(limit);
        if (count < bytes) {
            throw new EOFException("the log was truncated while a slice of it was being read");
        }
    }

    /** Returns a copy of the bytes. It reads from the disk, so a shard leaves this to another thread. */
    public ByteBuffer toBuffer() {
        ByteBuffer bytes = Bytes.allocate(sizeInBytes);
        try {
            copyTo(bytes);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return bytes.flip();
    }

    /** Closes the file for this slice. To be called once, from any thread; the slice cannot be used afterwards. */
    public void release() {
        if (file != null) {
            file.removeReader();
            file.unpin();
        }
    }
}
