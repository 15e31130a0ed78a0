package io.ottla.storage.disk.sim;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.NameTooLongException;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.ReadOnlyDiskException;
import io.ottla.storage.disk.WindowsDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A disk in memory, for tests. {@link #crashIn} lets the simulated process die in a chosen operation. {@link
 * #afterPowerLoss} and {@link #afterKill} return the disk that the next start finds. For use by one thread.
 */
public final class SimulatedDisk implements Disk {
    /** The operations that a {@link Fault} can make fail. */
    public enum Operation {
        CREATE,
        RENAME,
        DELETE,
        FORCE,
        READ,
        WRITE,
        TRUNCATE
    }

    /** Decides which operations fail. */
    @FunctionalInterface
    public interface Fault {
        /** The exception that the operation throws; empty to let it succeed. */
        Optional<IOException> strike(Operation operation, Path path);
    }

    /** The size of a {@linkplain #breakSector bad sector}. It is small, since the segments of tests are. */
    public static final int BAD_SECTOR_BYTES = 128;

    private static final int NAME_BYTES_MAX = 255;
    /** The highest number of bytes that one {@code char} takes. */
    private static final int UTF_8_BYTES_MAX = 3;

    private static final Fault NO_FAULT = (operation, path) -> Optional.empty();

    private final SimulatedPages pages = new SimulatedPages();
    private final Random random;
    private final Folder root;
    private final Platform platform;
    private final Volume volume;
    private final Writeback writeback;
    /** The volume as a broker on this platform uses it. */
    private final Disk system;

    private Fault fault = NO_FAULT;
    private long capacityBytes = Long.MAX_VALUE;
    private long volumeBytes = Long.MAX_VALUE;
    private long operations;
    private long gatheringWrites;
    private long crashIn = Long.MAX_VALUE;
    private boolean dead;
    private int openFiles;
    private int mostOpenFiles;
    private int openFilesAllowed = Integer.MAX_VALUE;
    private BooleanSupplier isOutOfFiles = () -> false;
    private final Set<Path> protectedFiles = new HashSet<>();
    private boolean readOnly;
    private long nowMs;
    private long cacheId;

    /** Creates an empty disk. */
    public SimulatedDisk(long seed) {
        this(seed, Platform.CHOSEN);
    }

    /** Creates an empty disk with the rules of {@code platform}. */
    public SimulatedDisk(long seed, Platform platform) {
        this(seed, platform, new Folder(platform.orderOfNames()));
    }

    private SimulatedDisk(long seed, Platform platform, Folder root) {
        this.platform = platform;
        this.volume = new Volume(this, root, platform);
        this.writeback = new Writeback(volume);
        this.system = platform == Platform.WINDOWS ? new WindowsDisk(volume, Runnable::run, pauseMs -> {}) : volume;
        this.random = new Random(seed);
        this.root = root;
        this.cacheId = seed;
    }

    /** The same files as another program sees them, with the bare rules of the platform. */
    public Disk bare() {
        return volume;
    }

    /** The number of operations that have begun. Reads do not count. */
    public long operations() {
        return operations;
    }

    /** The number of writes from more than one buffer. */
    public long gatheringWrites() {
        return gatheringWrites;
    }

    void noteGatheringWrite() {
        gatheringWrites++;
    }

    /** Lets the process die in operation number {@code operation}, as counted by {@link #operations}. */
    public void crashIn(long operation) {
        crashIn = operation;
    }

    /** The disk after a power failure: everything that was forced, and a random part of the rest. */
    public SimulatedDisk afterPowerLoss() {
        dead = true;
        return new SimulatedDisk(random.nextLong(), platform, root.afterPowerLoss(random));
    }

    /** The disk after the process was killed: all that was written. A power failure can still take some of it. */
    public SimulatedDisk afterKill() {
        dead = true;
        SimulatedDisk left = new SimulatedDisk(random.nextLong(), platform, root.afterKill());
        left.cacheId = cacheId;
        return left;
    }

    /** From now on, {@code next} decides which operations fail. */
    public void inject(Fault next) {
        this.fault = next;
    }

    public Writeback writeback() {
        return writeback;
    }

    /** Removes all faults. */
    public void heal() {
        this.fault = NO_FAULT;
    }

    /**
     * Limits the total length of all files. An almost full disk also refuses new names, because a real folder may have
     * to grow for them.
     */
    public void limitSpace(long bytes) {
        this.capacityBytes = bytes;
    }

    /** Sets the size that {@link #space} reports. Other programs seem to use what {@link #limitSpace} takes away. */
    public void setVolumeSize(long bytes) {
        this.volumeBytes = bytes;
    }

    /** Leaves space for this many more bytes. */
    public void leaveRoomFor(long bytes) {
        limitSpace(root.sizeBytes() + bytes);
    }

    /** Leaves no space for another byte or another name. */
    public void fillUp() {
        limitSpace(root.sizeBytes());
    }

    /** Refuses changes from now on. Only files that are already open can still be changed. */
    public void turnReadOnly() {
        this.readOnly = true;
    }

    /** Refuses or allows changes to a file. */
    public void protect(Path file, boolean isProtected) {
        if (isProtected) {
            protectedFiles.add(file);
        } else {
            protectedFiles.remove(file);
        }
    }

    /** Limits the number of open files. Opening another one fails with "Too many open files". */
    public void limitOpenFiles(int most) {
        this.openFilesAllowed = most;
    }

    /** Asks before each call that needs a file. While the answer is true, the call fails with "Too many open files". */
    public void refuseFilesWhile(BooleanSupplier condition) {
        this.isOutOfFiles = condition;
    }

    /** Throws when the name is invalid or too many files are open. */
    private void checkOpenable(Path path) throws IOException {
        checkNamed(path);
        if (openFiles >= openFilesAllowed || isOutOfFiles.getAsBoolean()) {
            throw new OutOfFilesException(path, null);
        }
    }

    private void checkNamed(Path path) throws IOException {
        checkAlive();
        if (path.toString().length() * UTF_8_BYTES_MAX <= NAME_BYTES_MAX) {
            return;
        }
        for (Path part : path) {
            String name = part.toString();
            boolean mayBeTooLong = name.length() * UTF_8_BYTES_MAX > NAME_BYTES_MAX;
            if (mayBeTooLong && name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX) {
                throw new NameTooLongException(path, null);
            }
        }
    }

    void checkWritable(String doing, Path path) throws IOException {
        if (readOnly) {
            throw new ReadOnlyDiskException(path, null);
        }
        if (protectedFiles.contains(path)) {
            throw new NoPermissionException(doing, path, null);
        }
    }

    void checkRoomFor(String newName, Path path) throws IOException {
        if (isLimited() && capacityBytes - root.sizeBytes() < newName.length()) {
            throw new DiskFullException(path, null);
        }
    }

    private boolean isLimited() {
        return capacityBytes != Long.MAX_VALUE;
    }

    /** Flips one bit of a file, in the page cache and on disk. This also forces the whole file to disk. */
    public void flipBit(Path file, long bit) throws IOException {
        volume.inode(file).flipBit(bit);
    }

    /** Lets each read of the sector with this byte fail, until the sector is written again. This also forces the file. */
    public void breakSector(Path file, long position) throws IOException {
        volume.inode(file).breakSector(position);
    }

    /** Makes the bad sectors of a file readable again, with their former bytes. */
    public void healSectors(Path file) throws IOException {
        volume.inode(file).healSectors();
    }

    /** True once the process that uses this disk has died. */
    public boolean isDead() {
        return dead;
    }

    /** The bytes of a file, until its next change. No fault strikes here. */
    public ByteBuffer content(Path file) throws IOException {
        return volume.inode(file).content();
    }

    /** Sets the modification time that files get from now on. */
    public void setTime(long now) {
        this.nowMs = now;
    }

    /** The number of open files. */
    public int openFiles() {
        return openFiles;
    }

    /** The largest number of files that were open at once. */
    public int mostOpenFiles() {
        return mostOpenFiles;
    }

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        checkOpenable(file);
        return system.open(file, mode);
    }

    @Override
    public Optional<String> cacheId(Path file) {
        return Optional.of(Long.toString(cacheId));
    }

    @Override
    public List<String> list(Path folder) throws IOException {
        checkOpenable(folder);
        return system.list(folder);
    }

    @Override
    public Entry stat(Path path) throws IOException {
        checkNamed(path);
        return system.stat(path);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        checkNamed(from);
        checkNamed(to);
        system.rename(from, to);
    }

    @Override
    public boolean delete(Path path) throws IOException {
        checkNamed(path);
        return system.delete(path);
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        checkNamed(folder);
        system.createFolders(folder);
    }

    @Override
    public void forceDirectory(Path folder) throws IOException {
        checkOpenable(folder);
        system.forceDirectory(folder);
    }

    @Override
    public SimulatedPages pages() {
        return pages;
    }

    @Override
    public String volumeOf(Path folder) {
        return "simulated";
    }

    @Override
    public Space space(Path folder) {
        long totalBytes = volumeBytes == Long.MAX_VALUE ? capacityBytes : volumeBytes;
        return new Space(totalBytes, Math.min(totalBytes, capacityBytes) - root.sizeBytes());
    }

    @Override
    public Optional<AutoCloseable> lock(Path file) throws IOException {
        checkOpenable(file);
        return system.lock(file);
    }

    void write(Path path, Inode inode, long position, byte[] bytes) throws IOException {
        long room =
                isLimited() ? capacityBytes - root.sizeBytes() + Math.max(0, inode.size() - position) : Long.MAX_VALUE;
        if (bytes.length > room) {
            inode.write(position, bytes, (int) Math.max(0, room), nowMs);
            throw new DiskFullException(path, null);
        }
        try {
            begin(Operation.WRITE, path, () -> inode.write(position, bytes, bytes.length, nowMs));
        } catch (SimulatedCrash died) {
            inode.write(position, bytes, random.nextInt(bytes.length + 1), nowMs);
            throw died;
        }
    }

    void truncate(Path path, Inode inode, long sizeBytes) throws IOException {
        begin(Operation.TRUNCATE, path, () -> inode.truncate(sizeBytes, nowMs));
    }

    void force(Path path, Inode inode) throws IOException {
        begin(Operation.FORCE, path, () -> writeback.force(path, inode));
    }

    void beforeRead(Path path) throws IOException {
        checkAlive();
        strike(Operation.READ, path);
        pages.noteRead(path);
    }

    long nowMs() {
        return nowMs;
    }

    void opened() {
        openFiles++;
        mostOpenFiles = Math.max(mostOpenFiles, openFiles);
    }

    void closed() {
        openFiles--;
    }

    /** Counts and runs an operation, unless a fault strikes or the process dies in it. */
    void begin(Operation operation, Path path, Runnable action) throws IOException {
        checkAlive();
        operations++;
        if (operations == crashIn) {
            dead = true;
            // The operation in which a process dies may have taken effect or not.
            if (operation != Operation.WRITE && random.nextBoolean()) {
                action.run();
            }
            throw new SimulatedCrash(operations);
        }
        strike(operation, path);
        action.run();
    }

    private void strike(Operation operation, Path path) throws IOException {
        Optional<IOException> error = fault.strike(operation, path);
        if (error.isPresent()) {
            throw error.get();
        }
    }

    private void checkAlive() {
        if (dead) {
            throw new SimulatedCrash(operations);
        }
    }
}
