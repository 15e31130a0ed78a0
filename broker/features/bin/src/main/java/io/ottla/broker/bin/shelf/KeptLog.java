package io.ottla.broker.bin.shelf;

import io.ottla.broker.bin.field.Copy;
import io.ottla.broker.bin.field.Holding;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.storage.dirs.StrayLog;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.journal.JournalMark;
import io.ottla.storage.log.CompleteSegments;
import io.ottla.storage.log.LeaderEpochCheckpoint;
import io.ottla.storage.log.PartitionMetadataFile;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentOnDisk;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A folder with a {@link Label}. */
record KeptLog(Disk disk, Path folder, Label label) {
    /** A log without records takes this much for its folder and its small files. */
    private static final int FOLDER_BYTES = 16 << 10;

    static Optional<KeptLog> in(Disk disk, Path folder) throws IOException {
        return Label.read(disk, folder).map(label -> new KeptLog(disk, folder, label));
    }

    Holding holding() throws IOException {
        long bytes = FOLDER_BYTES;
        for (String name : disk.list(folder)) {
            bytes += name.contains(".log") ? disk.stat(folder.resolve(name)).sizeBytes() : 0;
        }
        // A broker that was killed may have stored no high watermark, and its log must not pass for an empty one.
        Offsets offsets = label.offsets().count() > 0 ? label.offsets() : offsetsInFiles();
        return new Holding(label.origin(), label.partition().index(), offsets, bytes, label.deletedMs());
    }

    private Offsets offsetsInFiles() {
        try {
            return copy().offsets();
        } catch (IOException unreadable) {
            return label.offsets();
        }
    }

    /** Finds the log's end in its files, since a power failure may have taken records that the label counts. */
    Copy copy() throws IOException {
        List<SegmentFileName> segments = new StrayLog(disk, folder).segments();
        long first = Math.max(
                label.offsets().first(),
                segments.isEmpty() ? 0 : segments.getFirst().baseOffset());
        long end = Math.max(first, segments.isEmpty() ? 0 : segments.getLast().baseOffset());
        int lastEpoch = -1;
        for (SegmentFileName segment : segments.reversed()) {
            Optional<RecordBatch> last = new SegmentOnDisk(disk, folder, segment.baseOffset()).lastBatch();
            if (last.isPresent()) {
                end = Math.max(end, last.get().nextOffset());
                lastEpoch = last.get().partitionLeaderEpoch();
                break;
            }
        }
        boolean isDamaged = label.isDamaged() || end < label.offsets().end();
        return new Copy(label.partition(), new Offsets(first, end), lastEpoch, isDamaged);
    }

    /**
     * Forces the label and the unflushed records, which the journal no longer covers. Then moves the label's recovery point
     * up, so that an undelete need not read the log.
     */
    void force(CompleteSegments complete) throws IOException {
        boolean isAhead = complete.endOffset() > label.recoveryPoint();
        for (SegmentFileName segment : new StrayLog(disk, folder).segments().reversed()) {
            for (SegmentFileName.Kind kind : SegmentFileName.Kind.values()) {
                if (isAhead || !kind.isIndex()) {
                    Fsync.ifPresent(disk, folder.resolve(SegmentFileName.of(segment.baseOffset(), kind)));
                }
            }
            if (segment.baseOffset() <= label.recoveryPoint()) {
                break;
            }
        }
        Fsync.ifPresent(disk, Label.pathIn(folder));
        Fsync.ifPresent(disk, folder.resolve(PartitionMetadataFile.NAME));
        for (JournalMark mark : JournalMark.in(folder, disk.list(folder))) {
            mark.remove(disk);
        }
        disk.forceDirectory(folder);
        if (isAhead) {
            Path epochs = folder.resolve(LeaderEpochCheckpoint.FILE_NAME);
            AtomicFile.replace(disk, epochs, LeaderEpochCheckpoint.encode(complete.epochs()));
            label.withRecoveryPoint(complete.endOffset()).replace(disk, folder);
        }
    }
}
