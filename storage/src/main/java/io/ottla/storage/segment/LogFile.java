package io.ottla.storage.segment;

import io.ottla.storage.disk.AdvisedFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.FileSteps;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.storage.segment.SegmentFileName.Stage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One file of a segment, open or not. It is opened when it is used, and its {@link FilePool} closes it when too many
 * files are open. There may be hundreds of thousands of instances, so the path is not stored but built when it is
 * needed. Used by the thread that owns the pool.
 */
final class LogFile {
    private static final int NOWHERE = Integer.MAX_VALUE;

    private final FilePool pool;
    private final Path folder;
    private final long baseOffset;
    private final Kind kind;
    private final Stage stage;
    private PinnedFile open;

    /** The lowest position that was written since the last flush began. */
    private int unflushedFrom = NOWHERE;

    /** True if the file was closed since it got such bytes. */
    private boolean wasClosedUnflushed;

    /** True if the file is open, but not in the pool's list. */
    private boolean isKept;

    // The file's place in the pool's list, which is sorted by last use. Only the pool uses these fields.
    LogFile newer;
    LogFile older;
    boolean listed;
    boolean wasUsed;

    /** The size after a cut that waits for its step; the largest value while no cut waits. */
    private long dueSizeBytes = Long.MAX_VALUE;

    LogFile(FilePool pool, Path folder, long baseOffset, Kind kind) {
        this(pool, folder, new SegmentFileName(baseOffset, kind, Stage.LIVE));
    }

    LogFile(FilePool pool, Path folder, SegmentFileName name) {
        this.pool = pool;
        this.folder = folder;
        this.baseOffset = name.baseOffset();
        this.kind = name.kind();
        this.stage = name.stage();
    }

    FilePool pool() {
        return pool;
    }

    Path path() {
        return folder.resolve(SegmentFileName.of(baseOffset, kind, stage));
    }

    /** The file of another kind that belongs to the same segment. */
    LogFile sibling(Kind other) {
        return new LogFile(pool, folder, new SegmentFileName(baseOffset, other, stage));
    }

    /** Creates the file, empty; an existing one is replaced. */
    void create() throws IOException {
        Path path = path();
        pool.disk().delete(path);
        if (kind == Kind.LOG && stage == Stage.LIVE) {
            // A start could take the file that a truncation has left for this segment.
            pool.disk().delete(folder.resolve(SegmentFileName.of(baseOffset, kind, Stage.DELETED)));
        }
        pool.disk().open(path, Disk.Mode.CREATE).close();
    }

    /** Opens the file, or creates it if it is missing. */
    void openOrCreate() throws IOException {
        try {
            opened();
        } catch (NoSuchFileException missing) {
            create();
        }
    }

    void delete() throws IOException {
        pool.disk().delete(path());
    }

    boolean exists() throws IOException {
        return open != null || pool.disk().exists(path());
    }

    /** The open file. The pool may close it when another file is opened; {@link PinnedFile#pin} keeps it open. */
    PinnedFile opened() throws IOException {
        if (open == null) {
            open = pool.open(path());
        }
        if (!isKept) {
            pool.used(this);
        }
        return open;
    }

    /** See {@link PinnedFile#advised}. If the pool has closed the file, the result keeps no descriptor either. */
    AdvisedFile advised() {
        Supplier<AdvisedFile> first = () -> pool.disk().pages().advised(path());
        if (open != null) {
            return open.advised(first);
        }
        AdvisedFile withoutDescriptor = first.get();
        withoutDescriptor.close();
        return withoutDescriptor;
    }

    /** Like {@link #opened}, before a write at this position. */
    PinnedFile openedToWrite(long position) throws IOException {
        unflushedFrom = (int) Math.min(unflushedFrom, position);
        return opened();
    }

    /** Writes the unflushed bytes below {@code end} again, if a descriptor that is closed by now has written any. */
    void beginFlush(int end, int rewrittenBytesMax) throws IOException {
        if (wasClosedUnflushed) {
            Fsync.rewrite(opened().file(), Math.max(unflushedFrom, end - rewrittenBytesMax), end);
        }
        wasClosedUnflushed = false;
        // Another thread may be writing at the end.
        unflushedFrom = end;
    }

    boolean isWritten() {
        return unflushedFrom != NOWHERE;
    }

    void forceIfWritten() throws IOException {
        if (unflushedFrom != NOWHERE) {
            open.force();
            unflushedFrom = NOWHERE;
        }
    }

    /** Keeps the pool from closing the file, until {@link #letClose}. Empty if it is closed, or too many are kept. */
    Optional<PinnedFile> keepOpen() {
        isKept = isKept || (listed && pool.keep(this));
        return isKept ? Optional.of(open) : Optional.empty();
    }

    void letClose() {
        if (isKept) {
            isKept = false;
            pool.takeBack(this);
        }
    }

    void write(long position, ByteBuffer[] buffers, int first, int count) throws IOException {
        openedToWrite(position).file().write(position, buffers, first, count);
    }

    void write(long position, ByteBuffer buffer) throws IOException {
        openedToWrite(position).file().write(position, buffer);
    }

    /** Work on an open file. */
    @FunctionalInterface
    interface Use {
        void of(DiskFile file) throws IOException;
    }

    /** A step for another thread. It opens the file for itself, apart from the pool. */
    BackgroundWrite.Step apart(Disk.Mode mode, Use use) {
        return () -> {
            try (DiskFile file = pool.disk().open(path(), mode)) {
                use.of(file);
            }
        };
    }

    /** Reads until the target is full, the file ends, or a bad sector begins. Returns the number of bytes read. */
    int read(long position, ByteBuffer target) throws IOException {
        return Sectors.readUpToError(opened().file(), position, target);
    }

    /** Tells why a {@link #read} has ended early at this position: true for a bad sector, false for the file's end. */
    boolean hasBadSectorAt(long position) throws IOException {
        return position < opened().file().size();
    }

    /** Where to go on after a {@link #read} has ended early at this position; {@code end} if nothing follows. */
    long nextReadable(long position, long end) throws IOException {
        return hasBadSectorAt(position) ? Sectors.nextReadable(opened().file(), position, end) : end;
    }

    /** See {@link PinnedFile#takeFailedRead}. */
    boolean takeFailedRead() {
        return open != null && open.takeFailedRead();
    }

    /** Describes a batch that is damaged on disk; {@code found} says what is wrong with it. */
    String describeDamage(long position, String found) {
        return "No good batch at position " + position + " of " + path() + ": " + found;
    }

    /** The exception for an index file that is damaged. The damage is noted at the segment's first offset. */
    CorruptLogException damagedIndex(String description) {
        return new CorruptLogException(Damage.at(baseOffset, description));
    }

    /** Like {@link #damagedIndex}, for a read error. */
    CorruptLogException unreadableIndex(String description) {
        return new CorruptLogException(Damage.readErrorAt(baseOffset, description));
    }

    /** Cuts the file to {@code sizeBytes}, if it is longer. */
    void truncate(long sizeBytes) throws IOException {
        opened().file().truncate(sizeBytes);
    }

    /**
     * Cuts the file to {@code sizeBytes}, and forces the new size to disk. Otherwise, a power failure could bring the
     * removed records back.
     */
    void cut(long sizeBytes, FileSteps steps) throws IOException {
        PinnedFile file = opened();
        BackgroundWrite.Step forceClosed = apart(Disk.Mode.WRITE, Fsync::once);
        dueSizeBytes = sizeBytes;
        steps.change(() -> {
            dueSizeBytes = Long.MAX_VALUE;
            truncate(sizeBytes);
        });
        steps.sync(() -> {
            if (!file.forceIfOpen()) {
                forceClosed.run();
            }
        });
    }

    /** The file's size, without the bytes that a {@link #cut} has yet to remove. */
    long remainingBytes() throws IOException {
        return Math.min(opened().file().size(), dueSizeBytes);
    }

    /** Closes the file as soon as nothing else has it pinned. The next use opens it again. */
    void close() {
        if (open != null) {
            letClose();
            wasClosedUnflushed = unflushedFrom != NOWHERE;
            PinnedFile closing = open;
            open = null;
            pool.closed(this);
            closing.release();
        }
    }

    /**
     * Renames the file to {@code .deleted} and returns the new path. If a full disk has no room for the new name, the
     * file is deleted at once. Then the result is empty, as it is if the file did not exist.
     */
    Optional<Path> markDeleted() throws IOException {
        close();
        if (!exists()) {
            return Optional.empty();
        }
        Path marked = folder.resolve(SegmentFileName.of(baseOffset, kind, Stage.DELETED));
        return DeletedName.give(pool.disk(), path(), marked);
    }
}
