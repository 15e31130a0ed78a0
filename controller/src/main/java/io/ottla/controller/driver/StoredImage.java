package io.ottla.controller.driver;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.InvalidRecordException;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.record.MetadataVisitor;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Applies the latest snapshot and the later records of a metadata log, as a start would. Another node may be using the log. */
public final class StoredImage implements MetadataVisitor {
    private final MetadataReplay replay = new MetadataReplay("");
    private final Consumer<ApiMessage> onRecord;

    private StoredImage(Consumer<ApiMessage> onRecord) {
        this.onRecord = onRecord;
    }

    /**
     * Returns the image at the log's end. Changes no file.
     *
     * @param onRecord gets each record that is read
     * @throws IOException when a file cannot be read, or has a record that this release does not understand
     */
    public static ClusterImage read(Disk disk, Path metadataLogDir, Consumer<ApiMessage> onRecord) throws IOException {
        MetadataFiles files =
                MetadataFiles.in(disk, new MetadataFolder(metadataLogDir)).fromLatestSnapshot();
        StoredImage stored = new StoredImage(onRecord);
        for (Path path : files.paths()) {
            Optional<OffsetAndEpoch> snapshot =
                    MetadataFolder.snapshotOf(path.getFileName().toString());
            snapshot.ifPresentOrElse(stored.replay::snapshotBegins, stored.replay::logBegins);
            try {
                files.visit(path, stored);
            } catch (MalformedMessage | InvalidRecordException | IllegalArgumentException unknown) {
                throw new IOException(path + ": " + unknown.getMessage(), unknown);
            }
            snapshot.ifPresent(stored.replay::snapshotEnds);
        }
        return stored.replay.builder().visible();
    }

    @Override
    public void record(VersionedRecord record, long offset) {
        replay.record(record, offset);
        onRecord.accept(record.message());
    }

    @Override
    public void control(ControlType type, ByteBuffer value, long offset) {
        if (type == ControlType.UNKNOWN) {
            throw new MalformedMessage("the control record at offset " + offset + " has an unknown type");
        }
        replay.control(type, value, offset);
    }

    @Override
    public void batchEnd(long lastOffset, int leaderEpoch, long maxTimestamp) {
        // The image keeps the snapshot's offset. Each later record is read only once.
    }
}
