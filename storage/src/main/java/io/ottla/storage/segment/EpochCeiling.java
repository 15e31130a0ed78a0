package io.ottla.storage.segment;

import io.ottla.storage.disk.Disk;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Lowers the leader epochs in a {@code .log} file that belongs to no open log. A batch's CRC does not cover its epoch,
 * so four bytes change in place. Damaged bytes and legacy messages stay as they are.
 */
public record EpochCeiling(Disk disk, int leaderEpochMax) {
    private static final int EPOCH_AT = RecordBatch.LENGTH_PREFIX_SIZE;

    /** True if a batch has a higher epoch. */
    public boolean isExceededIn(Path folder, SegmentFileName name) throws IOException {
        LogFile file = new LogFile(FilePool.forOneTask(disk, 1), folder, name);
        try {
            return findNext(scanOf(file, name));
        } finally {
            file.close();
        }
    }

    /** Gives each batch with a higher epoch the highest allowed one, and syncs the file. */
    public void applyTo(Path folder, SegmentFileName name) throws IOException {
        LogFile file = new LogFile(FilePool.forOneTask(disk, 1), folder, name);
        try {
            BatchScan scan = scanOf(file, name);
            ByteBuffer epoch = ByteBuffer.allocate(Integer.BYTES).putInt(leaderEpochMax);
            while (findNext(scan)) {
                file.write((long) scan.position() + EPOCH_AT, epoch.clear());
            }
            file.opened().force();
        } finally {
            file.close();
        }
    }

    private BatchScan scanOf(LogFile file, SegmentFileName name) throws IOException {
        BatchScan scan = file.pool().scan();
        scan.start(file, disk.stat(file.path()).sizeBytes(), BatchScan.Bounds.ofFlushed(name.baseOffset()));
        return scan;
    }

    private boolean findNext(BatchScan scan) throws IOException {
        while (scan.advance()) {
            if (scan.batch().partitionLeaderEpoch() > leaderEpochMax) {
                return true;
            }
        }
        return false;
    }
}
