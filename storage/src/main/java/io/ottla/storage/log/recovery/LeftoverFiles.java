package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.BinnedSegment;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.CutRecords;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.SegmentEnd;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.storage.segment.SegmentFileName.Stage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cleans up a partition's folder before its log is opened. An interrupted deletion or compaction, by Ottla or by Kafka,
 * may have left files there:
 *
 * <ul>
 *   <li>{@code .deleted} files are deleted, except for each {@link BinnedSegment}.
 *   <li>{@code .cleaned} files belong to an unfinished compaction and are deleted.
 *   <li>{@code .swap} files are deleted if a {@code .cleaned} file has the same or a lower offset. The compaction was
 *       then interrupted while it renamed {@code .cleaned} files to {@code .swap}. The old segments are still complete.
 *   <li>Other {@code .swap} files are complete. They replace the segments in their range of offsets.
 *   <li>Index files without their {@code .log} file are deleted. Unless a deletion explains them, they tell of a loss.
 * </ul>
 *
 * <p>In a log with a complete list, {@link ListedFiles} has taken the files that belong to the log. The remaining
 * {@code .swap} files and the index files without a segment are simply deleted.
 */
final class LeftoverFiles {
    private static final Logger LOG = LoggerFactory.getLogger(LeftoverFiles.class);
    /** Deleted snapshots of the metadata log. The controller takes care of them. */
    private static final String QUORUM_SNAPSHOT_DELETED = ".checkpoint.deleted";

    private final Disk disk;
    private final Path folder;
    private final boolean isListed;
    private final List<SegmentFileName> orphans = new ArrayList<>();

    /** @param orphans the index files that tell of a loss. The caller deletes them once it has noted the loss */
    record Remains(
            List<SegmentFileName> names,
            List<CutFile> cutFiles,
            List<BinnedSegment> binned,
            List<SegmentFileName> orphans) {}

    /** @param isListed true if the folder's segments are those of a complete list */
    LeftoverFiles(Disk disk, Path folder, boolean isListed) {
        this.disk = disk;
        this.folder = folder;
        this.isListed = isListed;
    }

    /** Cleans up a folder that has these files. Cut files stay. */
    Remains clear(List<String> all) throws IOException {
        List<CutFile> cutFiles = new ArrayList<>();
        List<String> names = new ArrayList<>();
        List<String> deleted = new ArrayList<>();
        List<BinnedSegment> binned = new ArrayList<>();
        for (String name : all) {
            if (name.endsWith(".deleted") && !name.endsWith(QUORUM_SNAPSHOT_DELETED)) {
                BinnedSegment.parse(name).ifPresentOrElse(binned::add, () -> deleted.add(name));
            } else if (name.contains(CutRecords.MARK)) {
                CutFile.parse(name).ifPresent(cutFiles::add);
            } else {
                names.add(name);
            }
        }
        List<SegmentFileName> found = parse(names);
        if (found.stream().anyMatch(name -> name.stage() != Stage.LIVE)) {
            clearReplacements(found);
            found = list();
        }
        List<SegmentFileName> kept = withoutOrphans(found, removed(deleted, binned));
        // These go last. After another crash, index files without them would tell of a lost segment.
        for (String name : deleted) {
            disk.delete(folder.resolve(name));
        }
        return new Remains(kept, List.copyOf(cutFiles), List.copyOf(binned), orphans);
    }

    /** The names that the files would have, had the bin taken none of them. */
    private static Set<String> removed(List<String> deleted, List<BinnedSegment> binned) {
        Set<String> names = new HashSet<>(deleted);
        binned.stream()
                .filter(BinnedSegment::isWhole)
                .forEach(file -> names.add(SegmentFileName.of(file.baseOffset(), Kind.LOG, Stage.DELETED)));
        return names;
    }

    private void clearReplacements(List<SegmentFileName> found) throws IOException {
        long firstCleaned = found.stream()
                .filter(name -> name.stage() == Stage.CLEANED)
                .mapToLong(SegmentFileName::baseOffset)
                .min()
                .orElse(Long.MAX_VALUE);
        List<SegmentFileName> swapped = new ArrayList<>();
        for (SegmentFileName name : found) {
            if (name.stage() == Stage.CLEANED
                    || (name.stage() == Stage.SWAP && (isListed || name.baseOffset() >= firstCleaned))) {
                delete(name);
            } else if (name.stage() == Stage.SWAP) {
                swapped.add(name);
            }
        }
        if (!swapped.isEmpty()) {
            finishSwap(swapped);
        }
    }

    private List<SegmentFileName> list() throws IOException {
        return parse(disk.list(folder)).stream()
                .filter(name -> name.stage() != Stage.DELETED)
                .toList();
    }

    private static List<SegmentFileName> parse(List<String> names) {
        return names.stream()
                .flatMap(name -> SegmentFileName.parse(name).stream())
                .toList();
    }

    private void delete(SegmentFileName name) throws IOException {
        disk.delete(folder.resolve(name.toString()));
    }

    private void finishSwap(List<SegmentFileName> swapped) throws IOException {
        long from = Long.MAX_VALUE;
        long to = Long.MIN_VALUE;
        for (SegmentFileName name : swapped) {
            if (name.kind() == Kind.LOG) {
                LOG.info("Finishing the replacement of segments by {} in {}", name, folder);
                from = Math.min(from, name.baseOffset());
                // Even an empty segment replaces the one with the same base offset.
                to = Math.max(to, name.baseOffset() + 1);
                to = Math.max(to, SegmentEnd.nextOffsetIn(new FilePool(disk, 1), folder, name));
            }
        }
        for (SegmentFileName name : list()) {
            if (name.stage() == Stage.LIVE && name.baseOffset() >= from && name.baseOffset() < to) {
                delete(name);
            }
        }
        for (SegmentFileName name : swapped) {
            Path live = folder.resolve(SegmentFileName.of(name.baseOffset(), name.kind()));
            disk.rename(folder.resolve(name.toString()), live);
        }
        disk.forceDirectory(folder);
    }

    private List<SegmentFileName> withoutOrphans(List<SegmentFileName> found, Set<String> deleted) throws IOException {
        Set<Long> logs = new HashSet<>();
        found.stream().filter(name -> name.kind() == Kind.LOG).forEach(name -> logs.add(name.baseOffset()));

        List<SegmentFileName> kept = new ArrayList<>();
        for (SegmentFileName name : found) {
            if (!name.kind().isIndex() || logs.contains(name.baseOffset())) {
                kept.add(name);
            } else if (isListed || deleted.contains(SegmentFileName.of(name.baseOffset(), Kind.LOG, Stage.DELETED))) {
                delete(name);
            } else {
                orphans.add(name);
            }
        }
        for (long baseOffset :
                orphans.stream().map(SegmentFileName::baseOffset).distinct().toList()) {
            LOG.warn(
                    "{} is missing: only its index files are left",
                    folder.resolve(SegmentFileName.of(baseOffset, Kind.LOG)));
        }
        return kept;
    }
}
