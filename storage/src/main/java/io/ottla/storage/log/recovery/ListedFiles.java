package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.log.CutRecords;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.SegmentList;
import io.ottla.storage.log.state.SegmentList.Entry;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.SegmentEnd;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.storage.segment.SegmentFileName.Stage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the {@code .log} files in a partition's folder those of its complete {@link SegmentList}.
 *
 * <ul>
 *   <li>A listed segment that a crash has left as {@code .swap}, {@code .cleaned} or {@code .deleted} gets its name.
 *   <li>A segment that the list does not name is set aside. It comes from another time, as after rsync without {@code
 *       --delete}, or a restore over an existing folder.
 *   <li>The exception are the last rolls before a crash, which the list may lack. Such segments follow the listed ones
 *       without a gap, and have lost no tombstone to compaction.
 * </ul>
 */
final class ListedFiles {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    private final Disk disk;
    private final RecoveryRequest request;
    private final ExpectedLog expected;
    private final LogHealth health;
    private final SegmentList list;
    private final NavigableMap<Long, Entry> listed;
    private final NavigableSet<Long> live = new TreeSet<>();
    private boolean hasChanged;

    ListedFiles(Disk disk, RecoveryRequest request, ExpectedLog expected, LogHealth health, SegmentList list) {
        this.disk = disk;
        this.request = request;
        this.expected = expected;
        this.health = health;
        this.list = list;
        this.listed = list.entries();
    }

    /**
     * Returns the names in the folder afterwards.
     *
     * @param removedOffset compaction may have removed tombstones below it
     */
    List<String> arrange(List<String> names, long removedOffset) throws IOException {
        List<SegmentFileName> logs = names.stream()
                .flatMap(name -> SegmentFileName.parse(name).stream())
                .filter(name -> name.kind() == Kind.LOG)
                .toList();
        logs.stream().filter(name -> name.stage() == Stage.LIVE).forEach(name -> live.add(name.baseOffset()));
        if (logs.size() > live.size() && !request.cleanShutdown()) {
            // The other files are about to be deleted, and an earlier list would need them.
            Fsync.ifPresent(disk, request.folder().resolve(SegmentFileName.LIST));
        }
        // The last one comes first, since a .deleted file counts only before a segment.
        for (SegmentFileName name : logs.reversed()) {
            if (name.stage() != Stage.LIVE && listed.containsKey(name.baseOffset()) && belongsInLog(name)) {
                giveName(name);
            }
        }
        setAsideUnlisted(removedOffset);
        if (!hasChanged) {
            return names;
        }
        disk.forceDirectory(request.folder());
        return disk.list(request.folder());
    }

    private boolean belongsInLog(SegmentFileName name) throws IOException {
        long baseOffset = name.baseOffset();
        boolean isLive = live.contains(baseOffset);
        if (name.stage() == Stage.DELETED) {
            if (request.cleanShutdown() || expected.has(Kept.ALL_WRITES) || live.higher(baseOffset) == null) {
                // Only a power failure takes back a change of the list, and never that of a truncation.
                return false;
            }
            if (!isLive && !listed.get(baseOffset).wasSwappedIn() && nextListed(baseOffset) > request.recoveryPoint()) {
                // The power failure may have torn the file, too.
                return true;
            }
        }
        return isListedVersion(name) && !(isLive && isListedVersion(logAt(baseOffset)));
    }

    private boolean isListedVersion(SegmentFileName name) throws IOException {
        Entry entry = listed.get(name.baseOffset());
        if (sizeOf(name) != entry.sizeBytes() || name.baseOffset() == listed.lastKey()) {
            return false;
        }
        OptionalLong end = SegmentEnd.ifIntact(new FilePool(disk, 1), request.folder(), name);
        if (end.isEmpty() && (name.stage() == Stage.SWAP || name.stage() == Stage.CLEANED)) {
            requireReadable(name);
        }
        return end.stream().anyMatch(endOffset -> entry.mayEndAt(endOffset, nextListed(name.baseOffset())));
    }

    /** The file would be deleted as a leftover, although the segments that it replaces may be gone. */
    private void requireReadable(SegmentFileName name) throws IOException {
        try (DiskFile file = disk.open(path(name), Disk.Mode.READ)) {
            if (!Sectors.isReadableFrom(file, 0)) {
                throw new IOException("the disk cannot read all of " + path(name)
                        + ". If the error lasts, move the file out of the log directory");
            }
        }
    }

    /** The indexes go, since they may be those of another version. The recovery rebuilds them. */
    private void giveName(SegmentFileName name) throws IOException {
        long baseOffset = name.baseOffset();
        LOG.info("Taking {} into the log of {}, as its list of segments says", name, request.partition());
        for (Kind kind : List.of(Kind.OFFSET_INDEX, Kind.TIME_INDEX, Kind.TRANSACTION_INDEX)) {
            disk.delete(path(new SegmentFileName(baseOffset, kind, Stage.LIVE)));
        }
        Path snapshot = path(new SegmentFileName(baseOffset, Kind.PRODUCER_SNAPSHOT, Stage.DELETED));
        if (name.stage() != Stage.DELETED) {
            for (long replaced : List.copyOf(live.subSet(baseOffset + 1, nextListed(baseOffset)))) {
                delete(replaced);
            }
        } else if (disk.exists(snapshot)) {
            disk.rename(snapshot, path(new SegmentFileName(baseOffset, Kind.PRODUCER_SNAPSHOT, Stage.LIVE)));
        }
        disk.rename(path(name), path(logAt(baseOffset)));
        live.add(baseOffset);
        hasChanged = true;
    }

    private void setAsideUnlisted(long removedOffset) throws IOException {
        long lastOffset =
                live.reversed().stream().filter(listed::containsKey).findFirst().orElse(-1L);
        for (long baseOffset : List.copyOf(live)) {
            if (listed.containsKey(baseOffset)) {
                continue;
            }
            if (baseOffset > lastOffset && baseOffset >= removedOffset && isRollAfter(lastOffset, baseOffset)) {
                list.remove(lastOffset + 1, Long.MAX_VALUE);
                listed.put(lastOffset, Entry.ofSize((int) sizeOf(logAt(lastOffset))));
                listed.put(baseOffset, Entry.GROWING);
                lastOffset = baseOffset;
            } else if (sizeOf(logAt(baseOffset)) == 0 || nextListed(baseOffset) <= request.logStartOffset()) {
                delete(baseOffset);
            } else {
                new CutRecords(disk, request.folder(), request.nowMs())
                        .setAside(baseOffset, "is not in the log's list of segments");
                health.markAtMost(baseOffset > lastOffset ? LogTrust.SHORT : LogTrust.SURE);
                hasChanged = true;
            }
        }
    }

    private boolean isRollAfter(long lastOffset, long baseOffset) throws IOException {
        return !request.cleanShutdown()
                && lastOffset >= 0
                && SegmentEnd.nextOffsetIn(new FilePool(disk, 1), request.folder(), logAt(lastOffset)) == baseOffset;
    }

    private long nextListed(long baseOffset) {
        Long next = listed.higherKey(baseOffset);
        return next == null ? Long.MAX_VALUE : next;
    }

    private void delete(long baseOffset) throws IOException {
        disk.delete(path(logAt(baseOffset)));
        live.remove(baseOffset);
        hasChanged = true;
    }

    private long sizeOf(SegmentFileName name) throws IOException {
        return disk.stat(path(name)).sizeBytes();
    }

    private Path path(SegmentFileName name) {
        return request.folder().resolve(name.toString());
    }

    static SegmentFileName logAt(long baseOffset) {
        return new SegmentFileName(baseOffset, Kind.LOG, Stage.LIVE);
    }
}
