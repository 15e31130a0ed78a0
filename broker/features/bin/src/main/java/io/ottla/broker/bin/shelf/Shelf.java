package io.ottla.broker.bin.shelf;

import io.ottla.broker.bin.field.Holding;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.data.logs.LogBin;
import io.ottla.broker.text.Words;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.PendingDeletions.Deletion;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows all files in a broker's bin, and deletes them when their time is over, or their room is needed. Owned by the keeper's
 * thread; methods for other threads say so. An empty shelf sets no timer.
 */
final class Shelf {
    private static final Logger LOG = LoggerFactory.getLogger(Shelf.class);
    private static final long ROUND_MS = 1_000;
    private static final int EXPIRIES_OF_ROUND = 100;

    /** An undelete tries to create its topic for five minutes. */
    private static final long HOLD_MS = 6 * 60_000;

    /** Beyond this number, the oldest go. A client could otherwise fill the heap by deleting topics. */
    static final int ITEMS_MAX = 30_000;

    private final LogBin.Room room;
    private final Disk disk;
    private final SpareRoom spare;
    private final long retentionMs;
    private final LongSupplier expiryMs;
    private final Map<Key, Item> items = new ConcurrentHashMap<>();
    private final NavigableSet<Item> byAge = new TreeSet<>(
            Comparator.comparingLong((Item item) -> item.holding().deletedMs()).thenComparing(Item::folder));
    private final Map<Path, Long> bytesByLogDir = new ConcurrentHashMap<>();
    private final AtomicBoolean isRoomWanted = new AtomicBoolean();
    private final Map<Origin, Hold> holds = new HashMap<>();
    private boolean isRoundDue;

    /** @param deletion that of a {@link KeptLog}; empty for the {@link KeptSegments} in an open log's folder */
    record Item(Holding holding, Path folder, Optional<Deletion> deletion) {
        Path logDir() {
            return folder.getParent();
        }

        private Key key() {
            return new Key(holding.origin(), holding.partition(), deletion.isPresent());
        }
    }

    record Key(Origin origin, int partition, boolean isLog) {}

    private record Hold(long untilMs, Set<Integer> emptyPartitions) {}

    /** @param expiryMs the time by which things may be deleted. It stands still while the clock is in doubt */
    Shelf(LogBin.Room room, long retentionMs, LongSupplier expiryMs) {
        this.room = room;
        this.disk = room.dirs().disk();
        this.spare = new SpareRoom(room.dirs().reserve());
        this.retentionMs = retentionMs;
        this.expiryMs = expiryMs;
    }

    /** Any thread may call this. */
    Collection<Item> items() {
        return items.values();
    }

    Optional<Item> find(Key key) {
        return Optional.ofNullable(items.get(key));
    }

    List<Item> of(Origin origin) {
        return byAge.stream()
                .filter(item -> item.holding().origin().equals(origin))
                .toList();
    }

    void put(Item item) {
        find(item.key()).ifPresent(this::forget);
        items.put(item.key(), item);
        byAge.add(item);
        bytesByLogDir.merge(item.logDir(), item.holding().bytes(), Long::sum);
        askForRoom();
        planRound(ROUND_MS);
    }

    /** Leaves the files alone. */
    void forget(Item item) {
        if (items.remove(item.key(), item)) {
            byAge.remove(item);
            bytesByLogDir.merge(item.logDir(), -item.holding().bytes(), Long::sum);
        }
    }

    /**
     * Keeps the items of an origin beyond their time and their room, until an undelete has taken them.
     *
     * @param emptyPartitions those that this broker is to lead although no running broker has their records
     */
    void hold(Origin origin, Set<Integer> emptyPartitions) {
        long nowMs = room.keeper().nowMs();
        holds.values().removeIf(hold -> hold.untilMs() <= nowMs);
        holds.put(origin, new Hold(nowMs + HOLD_MS, emptyPartitions));
    }

    void release(Origin origin) {
        holds.remove(origin);
    }

    /** True if the last undelete expects no records in this partition. A restart forgets that. */
    boolean beginsEmpty(Origin origin, int partition) {
        return holds.containsKey(origin) && holds.get(origin).emptyPartitions().contains(partition);
    }

    private boolean mayGo(Item item) {
        Hold hold = holds.get(item.holding().origin());
        return hold == null || hold.untilMs() <= room.keeper().nowMs();
    }

    /** Looks at the folder of an open log again. */
    void refresh(Origin origin, int partition, Path folder) throws IOException {
        find(new Key(origin, partition, false)).ifPresent(this::forget);
        KeptSegments.in(disk, folder)
                .holding(origin, partition)
                .ifPresent(holding -> put(new Item(holding, folder, Optional.empty())));
    }

    /** Deletes a log, or the segments with these offsets. Returns when they are gone, even after a power failure. */
    void purge(Item item, Offsets offsets) throws IOException {
        delete(item, segments -> segments.purge(offsets));
    }

    /** Deletes an item before its time, as if it had expired. */
    void drop(Item item) {
        attempt(item, () -> expire(item, Long.MAX_VALUE));
    }

    /** Deletes the old records in an item's folder that these undeletes would have taken. A log's own records stay. */
    void dropLastRuns(Item item, List<ErasedUndelete> undeletes) {
        attempt(item, () -> {
            for (ErasedUndelete undelete : undeletes) {
                KeptSegments.in(disk, item.folder()).purgeRunOf(undelete);
            }
            if (item.deletion().isEmpty()) {
                refresh(item.holding().origin(), item.holding().partition(), item.folder());
            }
        });
    }

    private interface SegmentDeletion {
        void runOn(KeptSegments segments) throws IOException;
    }

    private void delete(Item item, SegmentDeletion ofSegments) throws IOException {
        if (item.deletion().isPresent()) {
            unlabel(item);
            item.deletion().get().run(disk);
            return;
        }
        ofSegments.runOn(KeptSegments.in(disk, item.folder()));
        refresh(item.holding().origin(), item.holding().partition(), item.folder());
    }

    private void unlabel(Item log) throws IOException {
        disk.delete(Label.pathIn(log.folder()));
        try {
            disk.forceDirectory(log.folder());
        } catch (DiskFullException full) {
            // The deletion goes on, since it frees the space.
        }
        forget(log);
    }

    /** Any thread may call this. */
    void noteSpace(Disk.Space space) {
        long bytesMax = spare.bytesMax(space);
        if (bytesMax < Long.MAX_VALUE && bytesByLogDir.values().stream().anyMatch(bytes -> bytes > bytesMax)) {
            askForRoom();
        }
    }

    private void askForRoom() {
        if (!isRoomWanted.getAndSet(true)) {
            room.urgent().execute(this::makeRoom);
        }
    }

    private void makeRoom() {
        isRoomWanted.set(false);
        for (LogDir dir : room.dirs().online()) {
            Set<String> topics = new TreeSet<>();
            for (Optional<Item> oldest = oldestInTheWay(dir); oldest.isPresent(); oldest = oldestInTheWay(dir)) {
                Item item = oldest.get();
                topics.add(item.holding().origin().topic());
                attempt(
                        item,
                        () -> delete(
                                item, segments -> segments.expire(item.holding().deletedMs())));
            }
            if (!topics.isEmpty()) {
                LOG.info(
                        "{} needs room, so its bin has given up records of {}",
                        dir,
                        Words.firstOf(topics.iterator().next(), topics.size()));
            }
        }
    }

    private Optional<Item> oldestInTheWay(LogDir dir) {
        long bytes = bytesByLogDir.getOrDefault(dir.path(), 0L);
        try {
            return bytes == 0 || bytes <= spare.bytesMax(disk.space(dir.path()))
                    ? Optional.empty()
                    : byAge.stream()
                            .filter(item -> item.logDir().equals(dir.path()) && mayGo(item))
                            .findFirst();
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    private void planRound(long delayMs) {
        if (!isRoundDue && !byAge.isEmpty()) {
            isRoundDue = true;
            room.keeper().later(delayMs, this::round);
        }
    }

    /** Other programs fill the volume too, so the room is checked even if no log is written. */
    private void round() {
        makeRoom();
        long keptFromMs = expiryMs.getAsLong() - retentionMs;
        int expired = 0;
        for (; expired < EXPIRIES_OF_ROUND && isOldestDue(keptFromMs); expired++) {
            Item item = byAge.getFirst();
            attempt(item, () -> expire(item, Math.max(keptFromMs, item.holding().deletedMs())));
        }
        isRoundDue = false;
        planRound(expired == EXPIRIES_OF_ROUND ? 1 : ROUND_MS);
    }

    private boolean isOldestDue(long keptFromMs) {
        return !byAge.isEmpty()
                && mayGo(byAge.getFirst())
                && (byAge.size() > ITEMS_MAX || byAge.getFirst().holding().deletedMs() <= keptFromMs);
    }

    private void expire(Item item, long upToMs) throws IOException {
        if (item.deletion().isPresent()) {
            unlabel(item);
            room.deleteInSteps().accept(item.deletion().get());
        } else {
            delete(item, segments -> segments.expire(upToMs));
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /** The files of a failed step are found again by the next start. A failing disk is noticed by its logs. */
    private void attempt(Item item, Step step) {
        try {
            step.run();
        } catch (NoSuchFileException gone) {
            forget(item);
        } catch (IOException | StorageFailure refused) {
            LOG.warn("Could not delete records of the bin in {}: {}", item.folder(), refused.getMessage());
            forget(item);
        }
    }
}
