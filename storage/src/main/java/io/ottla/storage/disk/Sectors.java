package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/**
 * Reads files that may have bad sectors. An unreadable sector is a corrupt sector: it costs its own bytes, and the reader
 * finds the damage by its usual checks. Any thread may call these methods.
 *
 * <pre>
 *   file               a b x d        x: a sector that gives an I/O error
 *   readUpToError      a b
 *   readAround         a b ? d        ?: the FILLER
 * </pre>
 */
public final class Sectors {
    /** Stands for unreadable bytes, repeated. A repetition begins at each multiple of its length in the source file. */
    public static final String FILLER = "<--unreadable-->";

    private static final byte[] FILLER_BYTES = FILLER.getBytes(StandardCharsets.US_ASCII);

    /** After this many bad sectors in a row, a search takes growing steps. A dead disk fails all, each perhaps slowly. */
    private static final int SINGLE_STEPS = 16;

    /** This many unreadable sectors at the end of a file count as a failure of the disk. */
    private static final int FAILED_END_SECTORS = 4;

    private static final int BLOCK_BYTES = 256 * 1024;

    private Sectors() {}

    /** True if the device has failed to deliver bytes. False if the file is closed, missing or forbidden, for example. */
    public static boolean isReadError(IOException refused) {
        return !(refused instanceof ShortageException
                || refused instanceof NoPermissionException
                || refused instanceof ClosedChannelException
                || refused instanceof FileSystemException);
    }

    /** Like {@link DiskFile#read}, but ends before a bad sector as at the end of the file. */
    public static int readUpToError(DiskFile file, long position, ByteBuffer target) throws IOException {
        int start = target.position();
        int limit = target.limit();
        // A kernel may fail a whole read for one sector, so the rest is read one sector at a time.
        boolean goesOn = !tryToRead(file, position, target);
        while (goesOn && target.position() < limit) {
            long next = position + target.position() - start;
            target.limit((int) Math.min(limit, target.position() + endOfSector(file, next) - next));
            goesOn = tryToRead(file, next, target) && !target.hasRemaining();
            target.limit(limit);
        }
        return target.position() - start;
    }

    /** Like {@link DiskFile#read}, with the {@link #FILLER} for bad sectors. For copies, and for bytes that are checked. */
    public static int readAround(DiskFile file, long position, ByteBuffer target) throws IOException {
        long next = position + readUpToError(file, position, target);
        while (target.hasRemaining() && next < file.size()) {
            long readable = nextReadable(file, next, Math.min(file.size(), next + target.remaining()));
            for (; next < readable; next++) {
                target.put(FILLER_BYTES[(int) (next % FILLER_BYTES.length)]);
            }
            next += readUpToError(file, next, target);
        }
        return (int) (next - position);
    }

    /**
     * Like {@link #readAround}, for a copy that replaces a file of {@code folder}. The filler would destroy bytes whose
     * read error passes. So a sector gets the filler only if it fails again after the disk has delivered other bytes.
     *
     * @throws IOException if the disk refuses all reads in the folder
     */
    public static int readToReplace(Disk disk, Path folder, DiskFile file, long position, ByteBuffer target)
            throws IOException {
        int read = readUpToError(file, position, target);
        if (target.hasRemaining() && position + read < file.size()) {
            requireReadableFolder(disk, folder);
            read += readAround(file, position + read, target);
            // The disk may have begun to refuse all reads after a bad sector.
            requireReadableFolder(disk, folder);
        }
        return read;
    }

    /** The start of the first readable sector after the one with the byte {@code unreadable}; at most {@code end}. */
    public static long nextReadable(DiskFile file, long unreadable, long end) throws IOException {
        long sectorBytes = file.sectorBytes();
        long bad = unreadable / sectorBytes;
        long step = 1;
        for (int tried = 1; !isReadableOrEnd(file, (bad + step) * sectorBytes, end); tried++) {
            bad += step;
            step = tried < SINGLE_STEPS ? 1 : 2 * step;
        }
        long good = bad + step;
        while (good - bad > 1) {
            long middle = (bad + good) / 2;
            if (isReadableOrEnd(file, middle * sectorBytes, end)) {
                good = middle;
            } else {
                bad = middle;
            }
        }
        return Math.min(end, good * sectorBytes);
    }

    /**
     * Throws if the disk delivers none of the file's last few sectors. It then probably refuses all reads, which may pass,
     * so the caller must not take the bytes for lost.
     */
    public static void requireReadableEnd(DiskFile file, Path path) throws IOException {
        long last = Math.ceilDiv(file.size(), file.sectorBytes()) - 1;
        for (long sector = last; sector > last - FAILED_END_SECTORS; sector--) {
            if (last < FAILED_END_SECTORS - 1 || tryToRead(file, sector * file.sectorBytes(), ByteBuffer.allocate(1))) {
                return;
            }
        }
        throw new IOException("the disk cannot read any of the last " + FAILED_END_SECTORS + " sectors of " + path);
    }

    /** Throws if the disk delivers no byte of any file in the folder. A bad sector cannot explain that. */
    public static void requireReadableFolder(Disk disk, Path folder) throws IOException {
        for (String name : disk.list(folder)) {
            if (disk.stat(folder.resolve(name)).kind() == Disk.Kind.FILE) {
                try (DiskFile file = disk.open(folder.resolve(name), Disk.Mode.READ)) {
                    if (hasReadableByte(file)) {
                        return;
                    }
                }
            }
        }
        throw new IOException("the disk cannot read any file in " + folder);
    }

    /** False for an empty file, and for a file of which the disk delivers nothing. */
    public static boolean hasReadableByte(DiskFile file) throws IOException {
        long size = file.size();
        return size > 0 && (tryToRead(file, 0, ByteBuffer.allocate(1)) || nextReadable(file, 0, size) < size);
    }

    /** True if the disk delivers all bytes from {@code position} to the file's end. */
    public static boolean isReadableFrom(DiskFile file, long position) throws IOException {
        long size = file.size();
        ByteBuffer block = ByteBuffer.allocate(Math.clamp(size - position, 1, BLOCK_BYTES));
        long next = position;
        do {
            next += readUpToError(file, next, block.clear());
        } while (next < size && !block.hasRemaining());
        return next >= size;
    }

    private static boolean isReadableOrEnd(DiskFile file, long position, long end) throws IOException {
        return position >= end || tryToRead(file, position, ByteBuffer.allocate(1));
    }

    private static long endOfSector(DiskFile file, long position) {
        return (position / file.sectorBytes() + 1) * file.sectorBytes();
    }

    /** Returns false after a read error. The target may then have some of the bytes before the bad sector. */
    private static boolean tryToRead(DiskFile file, long position, ByteBuffer target) throws IOException {
        try {
            file.read(position, target);
            return true;
        } catch (IOException refused) {
            if (!isReadError(refused)) {
                throw refused;
            }
            return false;
        }
    }
}
