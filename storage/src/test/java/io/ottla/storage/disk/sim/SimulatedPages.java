package io.ottla.storage.disk.sim;

import io.ottla.storage.disk.AdvisedFile;
import io.ottla.storage.disk.PageCache;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A page cache that holds everything but the files that a test has evicted. Any read brings a whole file back. */
public final class SimulatedPages implements PageCache {
    private final Set<Path> evicted = new HashSet<>();
    private final Set<Path> loaded = new HashSet<>();
    private final List<Path> evictions = new ArrayList<>();
    private int questions;
    private long readHistoryBytes;
    private long writtenHistoryBytes;
    private final List<Long> writebacks = new ArrayList<>();

    @Override
    public void evict(Path file, long from, long to) {
        evictions.add(file);
    }

    /** The files of which the broker has evicted a range so far. */
    public List<Path> evictions() {
        return List.copyOf(evictions);
    }

    public void evict(Path file) {
        evicted.add(file);
    }

    void noteRead(Path file) {
        evicted.remove(file);
    }

    public int questions() {
        return questions;
    }

    public long readHistoryBytes() {
        return readHistoryBytes;
    }

    public long writtenHistoryBytes() {
        return writtenHistoryBytes;
    }

    /** The size of each writeback of fresh records so far. */
    public List<Long> writebacks() {
        return List.copyOf(writebacks);
    }

    @Override
    public AdvisedFile advised(Path file) {
        return new AdvisedFile() {
            @Override
            public void startWriteback(long from, long to) {
                writebacks.add(to - from);
            }

            @Override
            public void wroteHistory(long from, long to) {
                writtenHistoryBytes += (to / CHUNK_BYTES - from / CHUNK_BYTES) * CHUNK_BYTES;
            }
        };
    }

    @Override
    public boolean canTell() {
        return true;
    }

    @Override
    public boolean lacks(Path file, long from, long to) {
        questions++;
        return from < to && evicted.contains(file);
    }

    @Override
    public void loadEnd(Path file, int bytes) {
        loaded.add(file);
    }

    @Override
    public void loadNames(Path folder) {
        loaded.add(folder);
    }

    /** Returns the files and folders that were preloaded since the last call. */
    public Set<Path> takeLoaded() {
        Set<Path> taken = Set.copyOf(loaded);
        loaded.clear();
        return taken;
    }

    @Override
    public void readHistory(Path file, long from, long to) {
        readHistoryBytes += to - from;
    }
}
