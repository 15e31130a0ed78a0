package io.ottla.storage.log.cut;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.CutRecords;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.state.ReplayTask;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The slow part of a cut, which any thread may {@link #run}. See {@link LogCuts}.
 *
 * @param offset the log's end after the cut
 * @param needsRebuild true if the remaining records may lack values that only the removed ones have replaced
 * @param pieces the parts of segments that the cut removes, ascending. Only the first may begin within its segment
 * @param rewrites how often the log had been compacted or truncated when the task was made
 * @param replay empty if the producers at {@code offset} are quickly found
 */
public record CutTask(
        Path folder,
        long offset,
        CutFile.Reason reason,
        boolean needsRebuild,
        List<Piece> pieces,
        long rewrites,
        Optional<ReplayTask> replay) {
    private static final int SPARE_BYTES = 8 << 10;
    private static final int SPARE_BYTES_PER_PIECE = 256;

    /** The bytes of a segment from {@code position} up to its end at {@code sizeBytes}, and the file that gets them. */
    public record Piece(long baseOffset, int position, int sizeBytes, CutFile file) {
        boolean isWholeSegment() {
            return position == 0;
        }
    }

    /**
     * Syncs the segments, copies the piece that cannot be kept by a rename, and runs the replay.
     *
     * @throws StorageFailure when the disk refuses; a {@link Shortage} if it has no room
     */
    public void run(Disk disk) {
        try {
            CutRecords.requireRoom(disk, folder, 0);
            for (Piece piece : pieces) {
                save(disk, piece);
            }
            try (DiskFile spare = disk.open(spare(), Disk.Mode.CREATE)) {
                spare.write(0, ByteBuffer.allocate(SPARE_BYTES + pieces.size() * SPARE_BYTES_PER_PIECE));
            }
            replay.ifPresent(task -> task.run(disk));
        } catch (IOException refused) {
            throw failure(folder, refused);
        }
    }

    /** Tells why the log in a folder cannot be cut now. Even a new name takes room. */
    public static Optional<StorageFailure> lackOfRoom(Disk disk, Path folder) {
        try {
            CutRecords.requireRoom(disk, folder, 0);
            return Optional.empty();
        } catch (IOException refused) {
            return Optional.of(failure(folder, refused));
        }
    }

    private static StorageFailure failure(Path folder, IOException refused) {
        return StorageFailure.of(
                folder.toAbsolutePath().getParent(), "keeping records of " + folder.getFileName(), refused);
    }

    private void save(Disk disk, Piece piece) throws IOException {
        if (piece.isWholeSegment() && !disk.exists(segmentOf(piece))) {
            // The missing file is the damage that is being repaired.
            return;
        }
        try (DiskFile segment = disk.open(segmentOf(piece), Disk.Mode.WRITE)) {
            Fsync.once(segment);
            if (!piece.isWholeSegment()) {
                CutRecords.copy(
                        disk,
                        copyOf(piece),
                        piece.sizeBytes() - piece.position(),
                        (position, block) ->
                                Sectors.readToReplace(disk, folder, segment, piece.position() + position, block));
            }
        }
    }

    Path segmentOf(Piece piece) {
        return folder.resolve(SegmentFileName.of(piece.baseOffset(), SegmentFileName.Kind.LOG));
    }

    /** A file that keeps room for the new names, in case the disk fills while the log is cut. */
    Path spare() {
        return folder.resolve("cutting-spare.deleted");
    }

    /** The name of a copy until the log is cut. A start of Ottla or Kafka deletes a file of this name. */
    Path copyOf(Piece piece) {
        return folder.resolve("cutting-" + piece.file().cutMs() + ".deleted");
    }
}
