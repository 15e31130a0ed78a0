package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A disk that can tell which calls have not returned. Each thread notes its call in memory of its own, with no lock and
 * no clock. A watcher learns how long a call takes by asking again.
 */
@SuppressWarnings("try") // A Caller is a resource only to be closed.
public final class WatchedDisk implements Disk {
    private final Disk disk;
    private final PageCache pages = new WatchedPages();
    private final Queue<Caller> callers = new ConcurrentLinkedQueue<>();

    @SuppressWarnings("ThreadLocalUsage") // Each node in a JVM has its own callers.
    private final ThreadLocal<Caller> own = ThreadLocal.withInitial(this::addCaller);

    public WatchedDisk(Disk disk) {
        this.disk = disk;
    }

    /** The calls that are under way. Called from any thread. */
    public List<DiskCall> pendingCalls() {
        List<DiskCall> calls = new ArrayList<>();
        for (Caller caller : callers) {
            long steps = caller.steps.getAcquire();
            if (steps % 2 == 1) {
                calls.add(new DiskCall(caller.path, caller.thread.threadId(), steps));
            }
        }
        return calls;
    }

    private Caller addCaller() {
        callers.removeIf(caller -> !caller.thread.isAlive());
        Caller caller = new Caller();
        callers.add(caller);
        return caller;
    }

    private Caller enter(Path path) {
        Caller caller = own.get();
        caller.path = path;
        caller.step();
        return caller;
    }

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        try (Caller unused = enter(file)) {
            return new WatchedFile(file, disk.open(file, mode));
        }
    }

    @Override
    public List<String> list(Path folder) throws IOException {
        try (Caller unused = enter(folder)) {
            return disk.list(folder);
        }
    }

    @Override
    public Entry stat(Path path) throws IOException {
        try (Caller unused = enter(path)) {
            return disk.stat(path);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        try (Caller unused = enter(from)) {
            disk.rename(from, to);
        }
    }

    @Override
    public boolean delete(Path path) throws IOException {
        try (Caller unused = enter(path)) {
            return disk.delete(path);
        }
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        try (Caller unused = enter(folder)) {
            disk.createFolders(folder);
        }
    }

    @Override
    public void createPrivateFolders(Path folder) throws IOException {
        try (Caller unused = enter(folder)) {
            disk.createPrivateFolders(folder);
        }
    }

    @Override
    public void closeToOthers(Path folder) throws IOException {
        try (Caller unused = enter(folder)) {
            disk.closeToOthers(folder);
        }
    }

    @Override
    public void forceDirectory(Path folder) throws IOException {
        try (Caller unused = enter(folder)) {
            disk.forceDirectory(folder);
        }
    }

    @Override
    public String volumeOf(Path folder) {
        try (Caller unused = enter(folder)) {
            return disk.volumeOf(folder);
        }
    }

    @Override
    public Space space(Path folder) throws IOException {
        try (Caller unused = enter(folder)) {
            return disk.space(folder);
        }
    }

    @Override
    public Optional<AutoCloseable> lock(Path file) throws IOException {
        try (Caller unused = enter(file)) {
            return disk.lock(file);
        }
    }

    @Override
    public Optional<String> cacheId(Path file) throws IOException {
        try (Caller unused = enter(file)) {
            return disk.cacheId(file);
        }
    }

    @Override
    public PageCache pages() {
        return pages;
    }

    /** Only questions are watched, since shards ask them. Advice may wait long on a sound disk. */
    private final class WatchedPages implements PageCache {
        @Override
        public boolean canTell() {
            return disk.pages().canTell();
        }

        @Override
        public boolean lacks(Path file, long from, long to) {
            try (Caller unused = enter(file)) {
                return disk.pages().lacks(file, from, to);
            }
        }

        @Override
        public void loadEnd(Path file, int bytes) {
            disk.pages().loadEnd(file, bytes);
        }

        @Override
        public void evict(Path file, long from, long to) {
            disk.pages().evict(file, from, to);
        }

        @Override
        public void loadNames(Path folder) {
            disk.pages().loadNames(folder);
        }

        @Override
        public void readHistory(Path file, long from, long to) {
            disk.pages().readHistory(file, from, to);
        }

        @Override
        public AdvisedFile advised(Path file) {
            return disk.pages().advised(file);
        }
    }

    /** The calls of one thread. Only that thread writes the fields. */
    private static final class Caller implements AutoCloseable {
        private final Thread thread = Thread.currentThread();

        /** Counts the beginnings and the ends of calls, so it is odd during a call. */
        private final AtomicLong steps = new AtomicLong();

        private Path path;

        void step() {
            steps.setRelease(steps.getPlain() + 1);
        }

        @Override
        public void close() {
            step();
        }
    }

    private final class WatchedFile implements DiskFile {
        private final Path path;
        private final DiskFile file;

        WatchedFile(Path path, DiskFile file) {
            this.path = path;
            this.file = file;
        }

        @Override
        public void write(long position, ByteBuffer[] buffers, int first, int count) throws IOException {
            try (Caller unused = enter(path)) {
                file.write(position, buffers, first, count);
            }
        }

        @Override
        public void write(long position, ByteBuffer buffer) throws IOException {
            try (Caller unused = enter(path)) {
                file.write(position, buffer);
            }
        }

        @Override
        public int read(long position, ByteBuffer target) throws IOException {
            try (Caller unused = enter(path)) {
                return file.read(position, target);
            }
        }

        @Override
        public int sectorBytes() {
            return file.sectorBytes();
        }

        @Override
        public long size() throws IOException {
            try (Caller unused = enter(path)) {
                return file.size();
            }
        }

        @Override
        public void truncate(long sizeBytes) throws IOException {
            try (Caller unused = enter(path)) {
                file.truncate(sizeBytes);
            }
        }

        @Override
        public void forceData() throws IOException {
            try (Caller unused = enter(path)) {
                file.forceData();
            }
        }

        @Override
        public void force() throws IOException {
            try (Caller unused = enter(path)) {
                file.force();
            }
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            try (Caller unused = enter(path)) {
                return file.transferTo(position, count, target);
            }
        }

        @Override
        public void close() throws IOException {
            try (Caller unused = enter(path)) {
                file.close();
            }
        }
    }
}
