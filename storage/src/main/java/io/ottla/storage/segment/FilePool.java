package io.ottla.storage.segment;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.OutOfFilesException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.IntFunction;

/**
 * The open files of all logs that one thread owns, and memory that they share. When a new file exceeds the {@link
 * #budget}, the pool closes the least recently used ones. A pinned file stays open then, so another one has to go.
 */
public final class FilePool {
    /** Usually enough for all batches between two entries of an offset index. */
    private static final int BLOCK_BYTES = 8 * 1024;

    private static final int PROBE_BYTES = 256;
    private static final int CLOSED_AT_ONCE_MAX = 1_024;

    private final Disk disk;
    private final FileBudget budget;
    private final IntFunction<ByteBuffer> memory;
    private final int searchBytes;
    private ByteBuffer block;
    private BatchScan scan;
    private LogFile newest;
    private LogFile oldest;
    private int open;
    private int kept;
    private boolean forcesBeforeClosing;

    public FilePool(Disk disk, int maxOpen) {
        this(disk, maxOpen, ByteBuffer::allocateDirect, BLOCK_BYTES);
    }

    /** A pool for one short task. Its memory is on the heap, because heap memory is cheap to allocate and free. */
    public static FilePool forOneTask(Disk disk, int maxOpen) {
        return new FilePool(disk, maxOpen, ByteBuffer::allocate, BLOCK_BYTES);
    }

    /** Like {@link #forOneTask}, for a task that looks at a few headers in many files. Its searches read small pieces. */
    public static FilePool forProbes(Disk disk, int maxOpen) {
        return new FilePool(disk, maxOpen, ByteBuffer::allocate, PROBE_BYTES);
    }

    private FilePool(Disk disk, int maxOpen, IntFunction<ByteBuffer> memory, int searchBytes) {
        if (maxOpen < 1) {
            throw new IllegalArgumentException("a pool needs at least one open file");
        }
        this.disk = disk;
        this.budget = new FileBudget(maxOpen);
        this.memory = memory;
        this.searchBytes = searchBytes;
    }

    public Disk disk() {
        return disk;
    }

    public FileBudget budget() {
        return budget;
    }

    /** The number of open files, without those that only a pin keeps open. */
    public int open() {
        return open;
    }

    /** Memory for use within one call, cleared. */
    ByteBuffer block() {
        if (block == null) {
            block = memory.apply(BLOCK_BYTES);
        }
        return block.clear();
    }

    /** The bytes that a search reads at once. */
    int searchBytes() {
        return searchBytes;
    }

    /** A scan for use within one call. */
    BatchScan scan() {
        if (scan == null) {
            scan = new BatchScan(memory.apply(searchBytes));
        }
        return scan;
    }

    /** From now on, a written file is forced before it makes room. For a thread that may wait for the disk. */
    public void forceBeforeClosing() {
        forcesBeforeClosing = true;
    }

    PinnedFile open(Path path) throws IOException {
        while (forcesBeforeClosing && oldest != null && budget.isSpent()) {
            oldest.forceIfWritten();
            oldest.close();
        }
        DiskFile file = disk.open(path, Disk.Mode.WRITE);
        return new PinnedFile(file, path.toString(), budget);
    }

    /** Notes that {@code file} was just used. If it was just opened, this may close other files. */
    void used(LogFile file) {
        file.wasUsed = true;
        if (file == newest) {
            return;
        }
        if (file.listed) {
            unlink(file);
        } else {
            while (oldest != null && budget.isExceeded()) {
                oldest.close();
            }
            file.listed = true;
            open++;
        }
        link(file);
    }

    /** Takes an open file off the list of those to close. Returns false if half of the budget is kept already. */
    boolean keep(LogFile file) {
        if (kept >= budget.filesMax() / 2) {
            return false;
        }
        unlink(file);
        kept++;
        return true;
    }

    /** Undoes {@link #keep}. */
    void takeBack(LogFile file) {
        kept--;
        link(file);
    }

    private void link(LogFile file) {
        file.older = newest;
        if (newest == null) {
            oldest = file;
        } else {
            newest.newer = file;
        }
        newest = file;
    }

    /**
     * Closes all files that are not kept. A file that is {@linkplain PinnedFile#pin pinned} closes when it is unpinned. The next use
     * opens a file again.
     */
    public void closeAll() {
        while (oldest != null) {
            oldest.close();
        }
    }

    /**
     * Tells if the process can open a file now, by trying this one. If it cannot, this closes all files, so that
     * the next try can succeed. For work that could not be undone after a failure.
     */
    public boolean canOpen(Path file) {
        try {
            disk.open(file, Disk.Mode.READ).close();
        } catch (OutOfFilesException none) {
            closeAll();
            return false;
        } catch (IOException other) {
            // The work meets the same error, and handles it.
        }
        return true;
    }

    /**
     * Closes the files that were not used since the last call, such as those that a replay has read. Written files stay
     * open, since only their descriptors are sure to learn of a failed write.
     */
    public void closeUnused() {
        int openAtLeast = open - CLOSED_AT_ONCE_MAX;
        LogFile next = oldest;
        while (next != null) {
            LogFile file = next;
            next = file.newer;
            if (!file.wasUsed && !file.isWritten() && open > openAtLeast) {
                file.close();
            }
            file.wasUsed = false;
        }
    }

    /** Notes that {@code file} was closed. */
    void closed(LogFile file) {
        unlink(file);
        file.listed = false;
        open--;
    }

    private void unlink(LogFile file) {
        if (file.newer == null) {
            newest = file.older;
        } else {
            file.newer.older = file.older;
        }
        if (file.older == null) {
            oldest = file.newer;
        } else {
            file.older.newer = file.newer;
        }
        file.newer = null;
        file.older = null;
    }
}
