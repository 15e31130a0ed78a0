package io.ottla.storage.journal;

import io.ottla.storage.checkpoint.CheckpointText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.FailedSyncException;
import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.disk.ShortageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a journal's entries back into their segments, and deletes it. It can be repeated after an interruption.
 *
 * <p>If the journal is damaged or missing, the marks stay. They tell the recovery of each log that it may lack records.
 * A journal with a bad sector is set aside, and not deleted.
 */
public final class JournalReplay {
    private static final Logger LOG = LoggerFactory.getLogger(JournalReplay.class);

    private final JournalFolder folder;
    private final Disk disk;
    private final boolean hasBarrier;

    /** The folders that the disk has refused, and that no partition uses. */
    private final Set<Path> leftOut = new HashSet<>();

    /** By their id, which an operator's copy of a partition's folder shares. */
    private final Map<Long, List<JournalMark>> marks = new LinkedHashMap<>();

    /** The segments stay open until they are forced, since a new descriptor might miss a failed writeback. */
    private final Map<Path, DiskFile> written = new LinkedHashMap<>();

    /** By the name of the partition's folder; null until a mark needs them. */
    private Map<String, Long> cleanedOffsets;

    /** The journal's files that have a bad sector. */
    private final List<Path> unreadable = new ArrayList<>();

    /** The lowest position that was written in each segment. */
    private final Map<Path, Integer> writtenFrom = new LinkedHashMap<>();

    private final Set<Path> forced = new HashSet<>();
    private final List<FailedSyncException> failedSyncs = new ArrayList<>();

    /**
     * The intact blocks of the newest round in a file.
     *
     * @param hasGap true if one is missing between them. A power failure tears only the last
     */
    private record Round(long number, long start, long end, boolean hasGap) {
        static final Round NONE = new Round(-1, 0, 0, false);

        Round with(JournalBlock block, long position) {
            long next = position + block.sizeBytes();
            if (block.round() == number) {
                return new Round(number, start, next, hasGap || position != end);
            }
            return block.round() > number ? new Round(block.round(), position, next, false) : this;
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private JournalReplay(JournalFolder folder) throws IOException {
        this.folder = folder;
        this.disk = folder.disk();
        this.hasBarrier = folder.hasBarrier();
    }

    /** Does nothing in a data folder without a journal. No broker may use the folder. */
    public static void apply(Disk disk, Path logDir) throws IOException {
        JournalFolder folder = new JournalFolder(disk, logDir);
        if (folder.exists()) {
            try {
                new JournalReplay(folder).run();
            } catch (FailedSyncException maybeOfEarlierProcess) {
                FailedSyncMark.set(disk, logDir);
                new JournalReplay(folder).run();
            }
        }
    }

    private void run() throws IOException {
        findMarks();
        if (!marks.isEmpty()) {
            LOG.info("Applying the journal in {} to {} segments", folder.logDir(), marks.size());
            boolean isWhole;
            try {
                isWhole = copyFiles();
            } finally {
                forceWritten();
            }
            List<JournalMark> all =
                    marks.values().stream().flatMap(List::stream).toList();
            for (JournalMark mark : all) {
                workIn(mark.folder(), () -> forceUnlessWritten(mark));
            }
            if (!failedSyncs.isEmpty()) {
                throw failedSyncs.getFirst();
            }
            if (FailedSyncMark.isSet(disk, folder.logDir())) {
                for (Path segment : writtenFrom.keySet()) {
                    workIn(segment.getParent(), () -> Fsync.throughNewPages(disk, segment, writtenFrom.get(segment)));
                }
            }
            for (JournalMark mark : isWhole ? all : List.<JournalMark>of()) {
                workIn(mark.folder(), () -> disk.delete(mark.path()));
            }
            // A mark that came back would tell of a lost journal.
            for (JournalMark mark : all) {
                workIn(mark.folder(), () -> disk.forceDirectory(mark.folder()));
            }
        }
        // The logs that were deleted before a kill must not come back without the journal.
        disk.forceDirectory(folder.logDir());
        if (!unreadable.isEmpty()) {
            Path kept = folder.setAside();
            LOG.warn("The disk cannot read all of {}. The journal is kept in {} until you delete it", unreadable, kept);
        }
        folder.delete();
    }

    /** Goes on after a failure, so that the next replay meets no old error. */
    private void forceWritten() throws IOException {
        for (DiskFile segment : written.values()) {
            try (segment) {
                Fsync.dataOnce(segment);
            } catch (FailedSyncException refused) {
                failedSyncs.add(refused);
            }
        }
        forced.addAll(written.keySet());
        written.clear();
    }

    private void forceUnlessWritten(JournalMark mark) throws IOException {
        try {
            if (!forced.contains(mark.segment())) {
                mark.forceSegment(disk);
            }
        } catch (FailedSyncException refused) {
            failedSyncs.add(refused);
        }
    }

    private DiskFile open(Path path, Disk.Mode mode) throws IOException {
        try {
            return disk.open(path, mode);
        } catch (OutOfFilesException tooMany) {
            forceWritten();
            return disk.open(path, mode);
        }
    }

    private void findMarks() throws IOException {
        for (String name : disk.list(folder.logDir())) {
            Path log = folder.logDir().resolve(name);
            // Each log has a hyphen in its name. Other folders, such as lost+found, may be unreadable.
            if (name.contains("-")) {
                workIn(log, () -> findMarksIn(log));
            }
        }
    }

    private void findMarksIn(Path log) throws IOException {
        if (disk.stat(log).kind() == Disk.Kind.FOLDER) {
            List<String> names = disk.list(log);
            for (JournalMark mark : JournalMark.in(log, names)) {
                if (!isOutdated(mark, names)) {
                    marks.computeIfAbsent(mark.id(), id -> new ArrayList<>()).add(mark);
                }
            }
        }
    }

    /**
     * True if the mark's segment is closed and compacted. The log had deleted that mark before, so a copy has brought it
     * back, as rsync does without {@code --delete}. Its entries would overwrite the compacted records.
     */
    private boolean isOutdated(JournalMark mark, List<String> names) throws IOException {
        String segment = mark.segment().getFileName().toString();
        if (names.stream().noneMatch(name -> name.endsWith(".log") && name.compareTo(segment) > 0)) {
            return false;
        }
        if (cleanedOffsets == null) {
            cleanedOffsets = readCleanedOffsets();
        }
        return cleanedOffsets.getOrDefault(mark.folder().getFileName().toString(), 0L) > mark.baseOffset();
    }

    private Map<String, Long> readCleanedOffsets() throws IOException {
        ByteBuffer content = AtomicFile.read(disk, folder.logDir().resolve("cleaner-offset-checkpoint"))
                .orElse(ByteBuffer.allocate(0));
        Map<String, Long> offsets = new HashMap<>();
        try {
            CheckpointText.parse(content, 3)
                    .forEach(words -> offsets.put(words.get(0) + "-" + words.get(1), Long.parseLong(words.get(2))));
            return Collections.unmodifiableMap(offsets);
        } catch (IOException | NumberFormatException damagedOrMissing) {
            return Map.of();
        }
    }

    /** The journal stays for a partition's folder, also for one that was set aside, since it may be adopted. */
    private void workIn(Path log, Step step) throws IOException {
        try {
            if (!leftOut.contains(log)) {
                step.run();
            }
        } catch (IOException refused) {
            if (refused instanceof ShortageException
                    || log.getFileName().toString().matches(".+-(\\d+|stray)")) {
                throw refused;
            }
            LOG.warn("The journal is not applied to {}: {}", log, RefusalReason.of(refused));
            leftOut.add(log);
        }
    }

    /** Returns false if a file or a block is known to be missing. */
    private boolean copyFiles() throws IOException {
        List<Round> rounds = new ArrayList<>();
        for (Path file : folder.files()) {
            if (disk.exists(file)) {
                rounds.add(copyFile(file));
            }
        }
        rounds.sort(Comparator.comparingLong(Round::number));
        // The start of the older round may have been overwritten by the torn first block of a new one.
        return unreadable.isEmpty()
                && rounds.size() == folder.files().size()
                && rounds.stream().noneMatch(Round::hasGap)
                && rounds.getLast().start() == 0;
    }

    private Round copyFile(Path path) throws IOException {
        try (DiskFile file = open(path, Disk.Mode.READ)) {
            long size = file.size();
            JournalBlock block =
                    new JournalBlock(ByteBuffer.allocate(JournalBlock.capacityFor(size + JournalBlock.PAGE_BYTES)));
            JoinedEntries entries = new JoinedEntries(this::copyEntry);
            Round newest = Round.NONE;
            for (long position = 0; position < size; ) {
                if (block.read(file, position)) {
                    block.forEachEntry(entries::add);
                    newest = newest.with(block, position);
                    position += block.sizeBytes();
                } else {
                    position += JournalBlock.PAGE_BYTES;
                }
            }
            entries.flush();
            if (block.hasMetReadError()) {
                requireBadSector(file, path);
                unreadable.add(path);
            }
            return newest;
        }
    }

    /** Throws if the read errors are too many for a bad sector, or have passed. The next start may then get all entries. */
    private static void requireBadSector(DiskFile file, Path path) throws IOException {
        if (!Sectors.hasReadableByte(file)) {
            throw new IOException("the disk cannot read " + path);
        }
        Sectors.requireReadableEnd(file, path);
        if (Sectors.isReadableFrom(file, 0)) {
            throw new IOException("the disk has refused to read " + path + ", and then delivered the same bytes");
        }
    }

    private void copyEntry(long markId, int position, ByteBuffer content) throws IOException {
        for (JournalMark mark : marks.getOrDefault(markId, List.of())) {
            workIn(mark.folder(), () -> write(mark.segment(), position, content.duplicate()));
        }
    }

    private void write(Path path, int position, ByteBuffer content) throws IOException {
        try {
            if (!written.containsKey(path)) {
                written.put(path, open(path, Disk.Mode.WRITE));
            }
            DiskFile segment = written.get(path);
            if (!hasBarrier) {
                checkEqual(segment, position, content);
            }
            segment.write(position, content);
            writtenFrom.merge(path, position, Math::min);
        } catch (NoSuchFileException deleted) {
            // Retention has deleted the segment, or the log's recovery will miss it.
        }
    }

    /** Without the barrier, a broker that knows no marks may have written newer records. Only the operator can tell. */
    private static void checkEqual(DiskFile segment, int position, ByteBuffer content) throws IOException {
        ByteBuffer found = ByteBuffer.allocate(content.remaining());
        segment.read(position, found);
        if (!found.flip().equals(content)) {
            throw new IOException("its journal differs from its logs, and the directory " + JournalFolder.BARRIER
                    + " is gone. If Kafka or an earlier release has run there since the crash, or a copy has"
                    + " brought back an old journal, delete "
                    + JournalFolder.NAME + ". If not, create the missing directory");
        }
    }
}
