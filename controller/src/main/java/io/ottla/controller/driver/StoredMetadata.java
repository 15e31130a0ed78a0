package io.ottla.controller.driver;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.InvalidRecordException;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.record.MetadataVisitor;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.batch.ControlType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the metadata that a stopped node knows. Its last records may be uncommitted. Changes nothing. */
public final class StoredMetadata {

    private StoredMetadata() {}

    /** Empty if {@code dataFolder} has no metadata log. */
    public static Optional<ClusterImage> in(Disk disk, Path dataFolder, String clusterId) throws IOException {
        MetadataFolder folder = new MetadataFolder(dataFolder);
        List<Path> files = MetadataFiles.in(disk, folder).fromLatestSnapshot().paths();
        if (files.isEmpty()) {
            return Optional.empty();
        }
        ImageBuilder builder = new ImageBuilder(ClusterImage.empty(clusterId));
        Optional<OffsetAndEpoch> snapshot =
                MetadataFolder.snapshotOf(files.getFirst().getFileName().toString());
        long snapshotEndOffset = snapshot.map(OffsetAndEpoch::offset).orElse(0L);
        try {
            // The log repeats the records of a snapshot at offset 0.
            if (snapshotEndOffset > 0) {
                new CheckpointFiles(disk).read(files.getFirst(), new Replay(builder, 0));
            }
            new MetadataFiles(disk, files.subList(snapshot.isPresent() ? 1 : 0, files.size()))
                    .visit(new Replay(builder, snapshotEndOffset));
        } catch (InvalidRecordException contradiction) {
            throw new IOException(folder.log() + " is damaged: " + contradiction.getMessage(), contradiction);
        }
        return Optional.of(builder.visible());
    }

    private record Replay(ImageBuilder builder, long fromOffset) implements MetadataVisitor {
        @Override
        public void control(ControlType type, ByteBuffer value, long offset) {
            // The image has nothing of control records.
        }

        @Override
        public void record(VersionedRecord record, long offset) {
            if (offset >= fromOffset) {
                builder.apply(record.message());
            }
        }

        @Override
        public void batchEnd(long lastOffset, int leaderEpoch, long maxTimestamp) {
            // The grouping into batches does not matter here.
        }
    }
}
