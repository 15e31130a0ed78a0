package io.ottla.testkit;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * For tests: a small ext4 file system in an image file. A test can fill it up, or make its writes fail. Mounting needs
 * special permissions; use {@code assumeTrue} to skip the test without them.
 *
 * <pre>
 *   Optional&lt;SmallDisk&gt; mounted = SmallDisk.mount(temporary, 24 &lt;&lt; 20);
 *   assumeTrue(mounted.isPresent(), SmallDisk.MISSING);
 *   try (SmallDisk disk = mounted.get()) {
 *       disk.fillUp();
 *       ...
 *       disk.makeRoom();
 *   }
 * </pre>
 */
public final class SmallDisk implements AutoCloseable {
    /** The reason to give for a skipped test. */
    public static final String MISSING = "skipped, since this machine does not permit mounting an ext4 file system";

    public static final int BAD_SECTOR_BYTES = 4096;

    /** In the output of {@code filefrag}: an extent's first and last block in the file, and its first block on the disk. */
    private static final Pattern EXTENT = Pattern.compile("\\d+: +(\\d+)\\.\\. *(\\d+): +(\\d+)\\.\\.");

    private static final long COMMAND_TIMEOUT_S = 60;
    private static final int BLOCK_BYTES = 64 * 1024;
    private static final int SECTOR_BYTES = 512;
    private static final int SECTORS_READ_COLUMN = 2;
    private static final int IN_FLIGHT_COLUMN = 8;

    private final Path image;
    private final Path folder;
    private final Path filler;
    private final Thread unmountAtExit = new Thread(this::unmount, "unmount");

    /** True if the image lies on a file system of its own. */
    private boolean isThin;

    private boolean isLarge;

    private SmallDisk(Path image, Path folder) {
        this.image = image;
        this.folder = folder;
        this.filler = folder.resolve("filler");
    }

    /** Creates the image in {@code temporary} and mounts it. Returns empty if that is not possible. */
    public static Optional<SmallDisk> mount(Path temporary, long sizeBytes) throws IOException {
        SmallDisk disk = unformatted(temporary, sizeBytes);
        // With small blocks, a full disk also refuses new files. A folder's block of 1 KiB holds only a few file names,
        // and the next name needs another block. No space is reserved for root, as tests may run as root.
        return disk.keptIf(run("mkfs.ext4", "-q", "-b", "1024", "-m", "0", disk.image.toString()) && disk.mount());
    }

    /** Like {@link #mount}, for gigabytes: with the usual blocks, and without a second page cache for the image. */
    public static Optional<SmallDisk> mountLarge(Path temporary, long sizeBytes) throws IOException {
        SmallDisk disk = unformatted(temporary, sizeBytes);
        disk.isLarge = true;
        return disk.keptIf(run("mkfs.ext4", "-q", "-T", "default", "-m", "0", disk.image.toString()) && disk.mount());
    }

    /** Like {@link #mount}, with exFAT, whose names ignore case. It needs Debian's exfatprogs and exfat-fuse. */
    public static Optional<SmallDisk> mountIgnoringCase(Path temporary, long sizeBytes) throws IOException {
        SmallDisk disk = unformatted(temporary, sizeBytes);
        String image = disk.image.toString();
        return disk.keptIf(run("mkfs.exfat", image)
                && run("mount", "-t", "exfat-fuse", "-o", "loop", image, disk.folder.toString()));
    }

    /** Like {@link #mount}, with 256 MiB of btrfs, whose sectors can {@linkplain #breakSector break}. It needs btrfs-progs. */
    public static Optional<SmallDisk> mountWithSectors(Path temporary) throws IOException {
        SmallDisk disk = unformatted(temporary, 256 << 20);
        String image = disk.image.toString();
        // Without max_inline=0, a small file has no sector of its own.
        return disk.keptIf(run("mkfs.btrfs", "-q", image)
                && run("mount", "-o", "loop,max_inline=0", image, disk.folder.toString()));
    }

    /**
     * Makes the sector at a position of a file unreadable until it is written again. The sector changes in the image, so
     * that its checksum is wrong, and the kernel fails each read, mmap and sendfile of it with EIO.
     */
    public void breakSector(Path file, long position) throws IOException {
        run("sync", "-f", folder.toString());
        long place = placeInImage(file, position / BAD_SECTOR_BYTES);
        try (RandomAccessFile device = new RandomAccessFile(image.toFile(), "rw")) {
            device.seek(place);
            int intact = device.read();
            device.seek(place);
            device.write(~intact);
        }
        // The first command evicts the file from the page cache, except for the pages that are in use at the moment.
        Await.until(() -> run("dd", "if=" + file, "iflag=nocache", "count=0")
                && !run("dd", "if=" + file, "iflag=skip_bytes", "skip=" + position, "bs=1", "count=1"));
    }

    private long placeInImage(Path file, long block) throws IOException {
        long blockOfBtrfs = EXTENT.matcher(output("filefrag", "-v", "-b" + BAD_SECTOR_BYTES, file.toString()))
                .results()
                .filter(extent -> block <= Long.parseLong(extent.group(2)))
                .map(extent -> Long.parseLong(extent.group(3)) + block - Long.parseLong(extent.group(1)))
                .findFirst()
                .orElseThrow();
        String address = Long.toString(blockOfBtrfs * BAD_SECTOR_BYTES);
        String mapping = output("btrfs-map-logical", "-l", address, "-b", "" + BAD_SECTOR_BYTES, image.toString());
        return Long.parseLong(mapping.replaceFirst("(?s).* physical (\\d+) .*", "$1"));
    }

    /** Like {@link #mount}, for a thin volume. Only the blocks in use take room in its store, which can be filled. */
    public static Optional<SmallDisk> mountThin(Path temporary, long sizeBytes) throws IOException {
        Path store = Files.createDirectories(temporary.resolve("store"));
        String image = store.resolve("thin.img").toString();
        SmallDisk disk = new SmallDisk(Path.of(image), Files.createDirectories(temporary.resolve("small-disk")));
        disk.isThin = run("mount", "-t", "tmpfs", "-o", "size=" + sizeBytes, "none", store.toString());
        // The file system's own journal keeps its room. Otherwise ext4 would give up, and need a remount.
        boolean isMounted = disk.isThin
                && run("truncate", "-s", Long.toString(sizeBytes), image)
                && run("mkfs.ext4", "-q", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0", image)
                && run("fallocate", "-l", Long.toString(sizeBytes), image)
                && disk.mount();
        if (isMounted) {
            run("fstrim", disk.folder.toString());
        } else if (disk.isThin) {
            run("umount", store.toString());
        }
        return disk.keptIf(isMounted);
    }

    /** Fills the store of a thin volume. Writes still succeed, but their writeback to new blocks fails. */
    public void fillStore() throws IOException {
        if (!run("sync", "-f", folder.toString())) {
            throw new IOException("cannot sync " + folder);
        }
        fill(image.resolveSibling("filler"));
    }

    public void makeRoomInStore() throws IOException {
        Files.delete(image.resolveSibling("filler"));
    }

    private static SmallDisk unformatted(Path temporary, long sizeBytes) throws IOException {
        Path image = temporary.resolve("small-disk.img");
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(sizeBytes);
        }
        return new SmallDisk(image, Files.createDirectories(temporary.resolve("small-disk")));
    }

    private Optional<SmallDisk> keptIf(boolean isMounted) {
        if (!isMounted) {
            return Optional.empty();
        }
        Runtime.getRuntime().addShutdownHook(unmountAtExit);
        return Optional.of(this);
    }

    private boolean mount() throws IOException {
        boolean isMounted = run("mount", "-o", "loop,errors=remount-ro", image.toString(), folder.toString());
        if (isMounted && isLarge) {
            // Where the image's file system refuses this, the disk only takes more memory.
            run("losetup", "--direct-io=on", "/dev/" + device());
        }
        if (isMounted && isThin) {
            limitRequestsToKib(4);
        }
        return isMounted;
    }

    /**
     * A loop device of recent Linux takes a write for complete if the store had room for its first page. A request of one
     * page cannot be cut short, so the device then reports each failure, as a thin volume does.
     *
     * @param kib 0 for the device's own limit
     */
    private void limitRequestsToKib(int kib) throws IOException {
        run("sh", "-c", "echo \"$0\" > \"/sys/block/$1/queue/max_sectors_kb\"", Integer.toString(kib), device());
    }

    /** The limit would outlast the mount, and slow down the next user of the loop device. */
    private void liftLimit() throws IOException {
        if (isThin && run("mountpoint", "-q", folder.toString())) {
            limitRequestsToKib(0);
        }
    }

    /** The folder on which the file system is mounted. */
    public Path folder() {
        return folder;
    }

    /** Takes or frees room with a file of its own, so that this share of the file system is in use, if it can. */
    public void fillTo(int percent) throws IOException {
        Path ballast = folder.resolve("ballast");
        Files.deleteIfExists(ballast);
        FileStore store = Files.getFileStore(folder);
        long bytes = store.getUsableSpace() - store.getTotalSpace() * (100 - percent) / 100;
        if (bytes > 0 && !run("fallocate", "-l", Long.toString(bytes), ballast.toString())) {
            throw new IOException("cannot fill " + folder);
        }
    }

    /** A counter of the bytes that were read from the device, and so not from the page cache. */
    public long bytesRead() throws IOException {
        String[] counters = Files.readString(Path.of("/sys/block", device(), "stat"))
                .strip()
                .split(" +", -1);
        return Long.parseLong(counters[SECTORS_READ_COLUMN]) * SECTOR_BYTES;
    }

    /** Fills the file system completely. */
    public void fillUp() {
        fill(filler);
    }

    private static void fill(Path filler) {
        byte[] block = new byte[BLOCK_BYTES];
        try (OutputStream out = Files.newOutputStream(filler, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                out.write(block);
            }
        } catch (IOException full) {
            // The disk is full, as intended. The last block is written as far as there was room.
        }
    }

    /** Frees the space that {@link #fillUp} took. */
    public void makeRoom() throws IOException {
        Files.deleteIfExists(filler);
    }

    /** Frees a part of the space that {@link #fillUp} took. */
    public void makeRoom(long bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(filler.toFile(), "rw")) {
            file.setLength(file.length() - bytes);
        }
    }

    /** Tells if {@link #fail} is permitted on this machine. */
    public boolean canFail() throws IOException {
        return Files.isWritable(errorTrigger());
    }

    /** Makes all further writes fail, as after a disk error; also those to open files. */
    public void fail() throws IOException {
        Files.writeString(errorTrigger(), "a test");
    }

    private Path errorTrigger() throws IOException {
        return Path.of("/sys/fs/ext4", device(), "trigger_fs_error");
    }

    private String device() throws IOException {
        return Path.of(output("findmnt", "-n", "-o", "SOURCE", folder.toString()))
                .getFileName()
                .toString();
    }

    /** Lets all writes wait until {@code step} has ended. A process that waits for a write cannot even be killed. */
    public void whileHanging(Runnable step) throws IOException {
        if (!run("fsfreeze", "--freeze", folder.toString())) {
            throw new IOException("cannot freeze " + folder);
        }
        boolean isThawed;
        try {
            step.run();
        } finally {
            isThawed = run("fsfreeze", "--unfreeze", folder.toString());
        }
        if (!isThawed) {
            throw new IllegalStateException("still frozen: " + folder);
        }
    }

    /**
     * Copies the blocks that the device has got, and so nothing of the file system's page cache. Freeze its users first.
     * The kernel may still write, so the copy is repeated until it shows a single moment.
     */
    public void copyDevice() throws IOException {
        Path counters = Path.of("/sys/block", device(), "stat");
        Await.until(() -> {
            String before = Files.readString(counters);
            if (!run("cp", "--sparse=always", image.toString(), copy().toString())) {
                throw new IOException("cannot copy " + image);
            }
            return before.strip().split(" +", -1)[IN_FLIGHT_COLUMN].equals("0")
                    && before.equals(Files.readString(counters));
        });
    }

    /** Goes on with the result of {@link #copyDevice}, as after a power failure at that moment. */
    public void mountCopy() throws IOException {
        unmount();
        Files.move(copy(), image, StandardCopyOption.REPLACE_EXISTING);
        if (!mount()) {
            throw new IOException("cannot mount the copy of " + image);
        }
    }

    private Path copy() {
        return image.resolveSibling("small-disk-copy.img");
    }

    /** Mounts the file system again, as after a repair. */
    public void mountAgain() throws IOException {
        liftLimit();
        if (!run("umount", folder.toString()) || !mount()) {
            throw new IOException("cannot mount " + image + " again");
        }
    }

    /** Unmounts the file system, even if a process of a failed test still has open files there. */
    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(unmountAtExit);
        unmount();
    }

    /** Closes the disk, and deletes its image. */
    public void discard() throws IOException {
        close();
        Files.delete(image);
    }

    private void unmount() {
        try {
            // The JVM may end while the disk hangs. After a lazy unmount, nothing could thaw it.
            run("fsfreeze", "--unfreeze", folder.toString());
            liftLimit();
            if (!run("umount", folder.toString()) && !run("umount", "--lazy", folder.toString())) {
                throw new IllegalStateException("still mounted: " + folder);
            }
            if (isThin) {
                run("umount", "--lazy", image.getParent().toString());
            }
        } catch (IOException e) {
            throw new IllegalStateException("still mounted: " + folder, e);
        }
    }

    private static boolean run(String... command) throws IOException {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(COMMAND_TIMEOUT_S, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static String output(String... command) throws IOException {
        Process process = new ProcessBuilder(List.of(command)).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }
}
