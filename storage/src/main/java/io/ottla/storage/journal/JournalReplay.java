package io.ottla.storage.journal;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a journal's entries back into their segments, and deletes it. It can be repeated after an interruption.
 *
 * <p>If the journal is damaged or missing, the marks stay. They tell the recovery of each log that it may lack records.
 */
public final class JournalReplay {
    private static final Logger LOG = LoggerFactory.getLogger(JournalReplay.class);

    private final JournalFolder folder;
    private final Disk disk;

    /** By their id, which an operator's copy of a partition's folder shares. */
    private final Map<Long, List<JournalMark>> marks = new LinkedHashMap<>();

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

    private JournalReplay(JournalFolder folder) {
        this.folder = folder;
        this.disk = folder.disk();
    }

    /** Does nothing in a data folder without a journal. No broker may use the folder. */
    public static void apply(Disk disk, Path logDir) throws IOException {
        JournalFolder folder = new JournalFolder(disk, logDir);
        if (folder.exists()) {
            new JournalReplay(folder).run();
        }
    }

    private void run() throws IOException {
        findMarks();
        if (!marks.isEmpty()) {
            LOG.info("Applying the journal in {} to {} segments", folder.logDir(), marks.size());
            boolean isWhole = copyFiles();
            for (JournalMark mark :
                    marks.values().stream().flatMap(List::stream).toList()) {
                if (isWhole) {
                    mark.remove(disk);
                } else {
                    mark.forceSegment(disk);
                }
            }
        }
        // The logs that were deleted before a kill must not come back without the journal.
        disk.forceDirectory(folder.logDir());
        folder.delete();
    }

    private void findMarks() throws IOException {
        for (String name : disk.list(folder.logDir())) {
            Path log = folder.logDir().resolve(name);
            // Each log has a hyphen in its name. Other folders, such as lost+found, may be unreadable.
            if (name.contains("-") && disk.stat(log).kind() == Disk.Kind.FOLDER) {
                for (JournalMark mark : JournalMark.in(log, disk.list(log))) {
                    marks.computeIfAbsent(mark.id(), id -> new ArrayList<>()).add(mark);
                }
            }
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
        return rounds.size() == folder.files().size()
                && rounds.stream().noneMatch(Round::hasGap)
                && rounds.getLast().start() == 0;
    }

    private Round copyFile(Path path) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            long size = file.size();
            JournalBlock block =
                    new JournalBlock(ByteBuffer.allocate(JournalBlock.capacityFor(size + JournalBlock.PAGE_BYTES)));
            Round newest = Round.NONE;
            for (long position = 0; position < size; ) {
                if (block.read(file, position)) {
                    block.forEachEntry(this::copyEntry);
                    newest = newest.with(block, position);
                    position += block.sizeBytes();
                } else {
                    position += JournalBlock.PAGE_BYTES;
                }
            }
            return newest;
        }
    }

    private void copyEntry(long markId, int position, ByteBuffer content) throws IOException {
        for (JournalMark mark : marks.getOrDefault(markId, List.of())) {
            try (DiskFile segment = disk.open(mark.segment(), Disk.Mode.WRITE)) {
                segment.write(position, content.duplicate());
            } catch (NoSuchFileException deleted) {
                // Retention has deleted the segment, or the log's recovery will miss it.
            }
        }
    }
}
