package io.ottla.storage.dirs;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.journal.Journal;
import io.ottla.storage.journal.JournalFolder;
import io.ottla.storage.log.SpaceReserve;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;

/** The journals of a broker's data folders, each made at its first use. Any thread may ask for one. */
public final class Journals {
    private final Disk disk;
    private final SpaceReserve reserve;
    private final Map<Path, Journal> byFolder = new ConcurrentHashMap<>();
    private long bytesMax;
    private Function<Path, Executor> threads;

    Journals(Disk disk, SpaceReserve reserve) {
        this.disk = disk;
        this.reserve = reserve;
    }

    /**
     * Call this before a log is opened.
     *
     * @param bytesOfEach 0 for no journals
     */
    public void allow(long bytesOfEach, Function<Path, Executor> threadsOfFolder) {
        bytesMax = bytesOfEach;
        threads = threadsOfFolder;
    }

    /** @param logDir an absolute path */
    public Optional<Journal> of(Path logDir) {
        return bytesMax == 0 ? Optional.empty() : Optional.of(byFolder.computeIfAbsent(logDir, this::create));
    }

    private Journal create(Path logDir) {
        return new Journal(new JournalFolder(disk, logDir), bytesMax, reserve, threads.apply(logDir));
    }

    /** See {@link Journal#erase}. */
    public CompletableFuture<Void> erase(List<LogDir> dirs) {
        return CompletableFuture.allOf(dirs.stream()
                .flatMap(dir -> Stream.ofNullable(byFolder.get(dir.path().toAbsolutePath())))
                .map(Journal::erase)
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Deletes the journal of a folder whose logs are closed. Returns false if the next start needs it. */
    boolean delete(LogDir dir) {
        Journal journal = byFolder.get(dir.path().toAbsolutePath());
        return journal == null || journal.delete();
    }

    void close() {
        byFolder.values().forEach(Journal::close);
    }
}
