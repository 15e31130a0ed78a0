package io.ottla.broker.bin.shelf;

import io.ottla.broker.bin.field.Holding;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.field.Origin;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.log.BinnedSegment;
import io.ottla.storage.segment.SegmentOnDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The {@link BinnedSegment}s in the folder of an open log. The log's shard adds such files, and never touches them again.
 *
 * @param all by their offsets
 */
record KeptSegments(Disk disk, Path folder, List<BinnedSegment> all) {
    private static final int COPY_BYTES = 1 << 20;

    static KeptSegments in(Disk disk, Path folder) throws IOException {
        return new KeptSegments(
                disk,
                folder,
                disk.list(folder).stream()
                        .flatMap(name -> BinnedSegment.parse(name).stream())
                        .sorted(Comparator.comparingLong(BinnedSegment::firstOffset))
                        .toList());
    }

    /** The log has given up all records before this offset. */
    long endOffset() {
        return all.stream().mapToLong(BinnedSegment::endOffset).max().orElse(0);
    }

    /** Empty if there are no files. */
    Optional<Holding> holding(Origin origin, int partition) throws IOException {
        long bytes = 0;
        for (BinnedSegment file : all) {
            bytes += disk.stat(pathOf(file)).sizeBytes();
        }
        Optional<BinnedSegment> oldest = all.stream()
                .min(Comparator.comparing(BinnedSegment::isTrace).thenComparingLong(BinnedSegment::binnedMs));
        return oldest.isEmpty()
                ? Optional.empty()
                : Optional.of(new Holding(
                        origin, partition, lastRun(), bytes, oldest.get().binnedMs()));
    }

    /** The newest offsets that follow each other without a gap. Earlier ones are left for another undelete. */
    Offsets lastRun() throws IOException {
        return lastRunAt(Long.MAX_VALUE);
    }

    private Offsets lastRunAt(long timeMs) throws IOException {
        Offsets run = Offsets.NONE;
        for (BinnedSegment file : all) {
            if (file.binnedMs() <= timeMs && hasRecords(file)) {
                boolean follows = run.count() > 0 && file.firstOffset() <= run.end();
                run = new Offsets(follows ? run.first() : file.firstOffset(), Math.max(run.end(), file.endOffset()));
            }
        }
        return run;
    }

    /** The segment of a part may have been deleted since. */
    private boolean hasRecords(BinnedSegment file) throws IOException {
        return file.isWhole()
                || (!file.isTrace()
                        && (wholeOf(file.baseOffset()).isPresent() || disk.exists(folder.resolve(file.segmentName()))));
    }

    private Optional<BinnedSegment> wholeOf(long baseOffset) {
        return all.stream()
                .filter(file -> file.isWhole() && file.baseOffset() == baseOffset)
                .findFirst();
    }

    /**
     * Makes the records at these offsets the segments of another folder. Copies those that share a segment with records
     * of the open log, and moves all others. May be repeated after a crash.
     */
    void moveTo(Path target, Offsets run) throws IOException {
        List<BinnedSegment> moved = within(run);
        // A segment's last file covers its earlier ones.
        for (BinnedSegment file : moved.reversed()) {
            Path segment = target.resolve(file.segmentName());
            if (disk.exists(segment)) {
                continue;
            }
            Optional<BinnedSegment> whole = file.isWhole() ? Optional.of(file) : wholeOf(file.baseOffset());
            if (whole.isPresent()) {
                Fsync.ifPresent(disk, pathOf(whole.get()));
                disk.rename(pathOf(whole.get()), segment);
            } else {
                copyPart(file, segment);
            }
        }
        disk.forceDirectory(target);
        purge(run);
    }

    private List<BinnedSegment> within(Offsets offsets) {
        return all.stream()
                .filter(file ->
                        !file.isTrace() && file.firstOffset() < offsets.end() && file.endOffset() > offsets.first())
                .toList();
    }

    /** Deletes the files with any of these offsets before their time. */
    void purge(Offsets offsets) throws IOException {
        List<BinnedSegment> files = within(offsets);
        if (!files.isEmpty()) {
            BinnedSegment last = files.getLast();
            disk.open(pathOf(BinnedSegment.trace(last.endOffset(), last.binnedMs())), Disk.Mode.CREATE)
                    .close();
            delete(files);
        }
    }

    /**
     * Purges the {@link #lastRun} of an undelete's time. A trace after it shows that the last run is gone, and this is an
     * earlier one. If this broker took part in the undelete, the trace may have any time, since clocks differ.
     */
    void purgeRunOf(ErasedUndelete undelete) throws IOException {
        Offsets run = lastRunAt(undelete.binnedByMs());
        long tracedByMs = undelete.wasMissed() ? undelete.binnedByMs() : Long.MAX_VALUE;
        if (all.stream()
                .noneMatch(file -> file.isTrace() && file.endOffset() >= run.end() && file.binnedMs() <= tracedByMs)) {
            purge(run);
        }
    }

    /** Deletes the files that went to the bin at this time or earlier. */
    void expire(long upToMs) throws IOException {
        delete(all.stream().filter(file -> file.binnedMs() <= upToMs).toList());
    }

    private void copyPart(BinnedSegment part, Path segment) throws IOException {
        try (DiskFile source = disk.open(folder.resolve(part.segmentName()), Disk.Mode.READ)) {
            int bytes = new SegmentOnDisk(disk, folder, part.baseOffset()).bytesBefore(part.endOffset());
            if (!disk.exists(folder.resolve(part.segmentName()))) {
                throw new NoSuchFileException(part.segmentName());
            }
            AtomicFile.prepareBy(disk, segment, copy -> {
                ByteBuffer block = ByteBuffer.allocate(Math.min(COPY_BYTES, bytes));
                for (long position = 0; position < bytes; position += block.limit()) {
                    block.clear().limit((int) Math.min(block.capacity(), bytes - position));
                    source.read(position, block);
                    copy.write(position, block.rewind());
                }
            });
        }
        AtomicFile.commit(disk, segment);
    }

    /** The oldest file goes first, so that a crash leaves no gap. */
    private void delete(List<BinnedSegment> files) throws IOException {
        for (BinnedSegment file : files) {
            disk.delete(pathOf(file));
        }
        disk.forceDirectory(folder);
    }

    private Path pathOf(BinnedSegment file) {
        return folder.resolve(file.name());
    }
}
