package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Hides three rules of Windows from the rest of the broker. Safe for use by several threads.
 *
 * <ul>
 *   <li>A folder with an open file cannot be renamed, yet a slow consumer may keep a segment open: {@link HandleTable}.
 *   <li>Some names stand for devices: {@link WindowsNames}.
 *   <li>An open file cannot be replaced, and a virus scanner may hold any file for a moment. So a refused call is
 *       repeated for a second.
 * </ul>
 *
 * <p>An open file itself can be renamed and deleted, since Java's channels open it with {@code FILE_SHARE_DELETE}. NTFS
 * frees the name of a deleted file at once from version 1903 of Windows 10 on, which this class relies on.
 */
public final class WindowsDisk implements Disk {
    private static final long PAUSE_MS_MAX = 512;

    private final Disk disk;
    private final HandleTable handles;
    private final LongConsumer pause;

    /**
     * @param owner runs one task at a time
     * @param pause waits for a number of milliseconds
     */
    public WindowsDisk(Disk disk, Executor owner, LongConsumer pause) {
        this.disk = disk;
        this.handles = new HandleTable(disk, owner);
        this.pause = pause;
    }

    /** A disk with a thread of its own, which ends when it is idle. */
    static Disk inRealTime(Disk disk) {
        ThreadPoolExecutor owner = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name("ottla-files").daemon().factory());
        owner.allowCoreThreadTimeOut(true);
        return new WindowsDisk(disk, owner, WindowsDisk::sleep);
    }

    private static void sleep(long pauseMs) {
        try {
            Thread.sleep(pauseMs);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private <T> T patiently(DiskWork<T> work) throws IOException {
        for (long pauseMs = 1; ; pauseMs *= 2) {
            try {
                return work.run();
            } catch (IOException refused) {
                // A sharing violation has no class of its own, and its message is in the user's language.
                boolean mayPass =
                        refused instanceof NoPermissionException || refused.getClass() == FileSystemException.class;
                if (!mayPass || pauseMs > PAUSE_MS_MAX) {
                    throw refused;
                }
                pause.accept(pauseMs);
            }
        }
    }

    private Path stored(Path path) {
        return WindowsNames.stored(disk, path);
    }

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        return new ReopeningFile(handles, patiently(() -> handles.open(stored(file), mode)));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        patiently(() -> handles.rename(stored(from), stored(to)));
    }

    @Override
    public boolean delete(Path path) throws IOException {
        return patiently(() -> handles.delete(stored(path)));
    }

    @Override
    public List<String> list(Path folder) throws IOException {
        return disk.list(stored(folder)).stream()
                .map(WindowsNames::shown)
                .sorted()
                .toList();
    }

    @Override
    public Stream<String> names(Path folder) throws IOException {
        return disk.names(stored(folder)).map(WindowsNames::shown);
    }

    @Override
    public Entry stat(Path path) throws IOException {
        return disk.stat(stored(path));
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        disk.createFolders(stored(folder));
    }

    @Override
    public void forceDirectory(Path folder) throws IOException {
        disk.forceDirectory(stored(folder));
    }

    @Override
    public String volumeOf(Path folder) {
        return disk.volumeOf(folder);
    }

    @Override
    public Space space(Path folder) throws IOException {
        return disk.space(stored(folder));
    }

    @Override
    public Optional<AutoCloseable> lock(Path file) throws IOException {
        return disk.lock(stored(file));
    }

    @Override
    public Optional<String> cacheId(Path file) throws IOException {
        return disk.cacheId(stored(file));
    }

    @Override
    public boolean isLink(Path path) {
        return disk.isLink(stored(path));
    }
}
