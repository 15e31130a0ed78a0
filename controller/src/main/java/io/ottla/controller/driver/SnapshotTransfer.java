package io.ottla.controller.driver;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers snapshots of the metadata, piece by piece. The leader reads the pieces from a file. A follower writes them
 * to a new file. Owned by the controller's thread.
 */
final class SnapshotTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransfer.class);
    private static final int PIECE_BYTES_MAX = 1 << 20;

    private final Disk disk;
    private final MetadataFolder folder;
    private final SnapshotStore store;
    private final String clusterId;

    /** The snapshot that has arrived only in part. */
    private Optional<OffsetAndEpoch> unfinished = Optional.empty();

    /** The checksum of the pieces that have arrived. */
    private final CRC32C arrived = new CRC32C();

    /** The checksum of the last snapshot that arrived damaged. */
    private OptionalLong damaged = OptionalLong.empty();

    SnapshotTransfer(Disk disk, MetadataFolder folder, SnapshotStore store, String clusterId) {
        this.disk = disk;
        this.folder = folder;
        this.store = store;
        this.clusterId = clusterId;
    }

    /**
     * On the leader: adds a piece of the file to an answer. The piece is empty if the follower asked for a position
     * outside the file. Answers {@link RaftMessage.SnapshotGone} if the snapshot was deleted since the follower began
     * to fetch it.
     */
    RaftMessage.Answer filled(RaftMessage.SnapshotPiece answer) throws IOException {
        if (!store.has(answer.snapshot())) {
            return new RaftMessage.SnapshotGone(answer.epoch(), answer.leaderId());
        }
        try (DiskFile file = disk.open(folder.snapshot(answer.snapshot()), Disk.Mode.READ)) {
            boolean isInside = answer.position() >= 0 && answer.position() < file.size();
            long left = isInside ? file.size() - answer.position() : 0;
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(left, PIECE_BYTES_MAX));
            if (isInside) {
                file.read(answer.position(), bytes);
            }
            return new RaftMessage.SnapshotPiece(
                    answer.epoch(), answer.leaderId(), answer.snapshot(), file.size(), answer.position(), bytes.flip());
        }
    }

    /** Writes a piece that has come from the leader. Returns true after the last piece, when the file is synced. */
    boolean writePiece(RaftMessage.SnapshotPiece piece) throws IOException {
        if (unfinished.isPresent() && !unfinished.get().equals(piece.snapshot())) {
            // The leader now sends another snapshot. The old one will never be complete.
            disk.delete(folder.unfinishedSnapshot(unfinished.get()));
        }
        unfinished = Optional.of(piece.snapshot());
        try (DiskFile file = disk.open(folder.unfinishedSnapshot(piece.snapshot()), Disk.Mode.CREATE)) {
            if (piece.position() == 0) {
                file.truncate(0);
                arrived.reset();
            }
            arrived.update(piece.bytes().duplicate());
            long end = piece.position() + piece.bytes().remaining();
            file.write(piece.position(), piece.bytes().duplicate());
            // The descriptor of the last piece might miss that the writeback of this one has failed.
            file.force();
            return end >= piece.size();
        }
    }

    /**
     * Reads a snapshot that is complete but not installed yet. The returned replay can continue with the log after the
     * snapshot.
     *
     * @return empty if the snapshot is damaged, and must be fetched again
     * @throws IOException when the same damaged bytes have arrived twice, so that the network is not the cause
     */
    Optional<MetadataReplay> read(OffsetAndEpoch id) throws IOException {
        MetadataReplay replay = new MetadataReplay(clusterId);
        replay.snapshotBegins(id);
        try {
            new CheckpointFiles(disk).read(folder.unfinishedSnapshot(id), replay);
        } catch (CheckpointFiles.DamagedException damage) {
            if (damaged.equals(OptionalLong.of(arrived.getValue()))) {
                throw damage;
            }
            damaged = OptionalLong.of(arrived.getValue());
            LOG.warn("The metadata snapshot from the active controller is fetched again: {}", damage.getMessage());
            return Optional.empty();
        }
        replay.snapshotEnds(id);
        damaged = OptionalLong.empty();
        return Optional.of(replay);
    }

    /** Gives a complete snapshot its final file name. */
    void install(OffsetAndEpoch id, long nowMs) throws IOException {
        Path file = folder.snapshot(id);
        disk.rename(folder.unfinishedSnapshot(id), file);
        unfinished = Optional.empty();
        disk.forceDirectory(folder.log());
        store.add(id, disk.stat(file).sizeBytes(), nowMs);
    }
}
