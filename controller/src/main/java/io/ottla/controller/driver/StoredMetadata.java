package io.ottla.controller.driver;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.InvalidRecordException;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.record.MetadataVisitor;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads the metadata that a node has stored. Its last records may be uncommitted. Changes nothing. */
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
                new CheckpointFiles(disk).read(files.getFirst(), new Replay(builder::apply, 0));
            }
            new MetadataFiles(disk, files.subList(snapshot.isPresent() ? 1 : 0, files.size()))
                    .visit(new Replay(builder::apply, snapshotEndOffset));
        } catch (InvalidRecordException contradiction) {
            throw new IOException(folder.log() + " is damaged: " + contradiction.getMessage(), contradiction);
        }
        return Optional.of(builder.visible());
    }

    /**
     * Finds the last image with each of these topics, as far as the metadata log still has their deletion. Reads the whole
     * log, which a running node may be using.
     */
    public static Map<Uuid, ClusterImage> beforeDeletion(Disk disk, Path dataFolder, Set<Uuid> topicIds)
            throws IOException {
        List<Path> files =
                MetadataFiles.in(disk, new MetadataFolder(dataFolder)).paths();
        Map<Boolean, List<Path>> byKind = files.stream().collect(Collectors.partitioningBy(StoredMetadata::isSnapshot));
        Map<Uuid, ClusterImage> images = new HashMap<>();
        // An older snapshot is of use only if a topic was deleted before the newer one.
        for (Path snapshot : byKind.get(true).reversed()) {
            if (images.size() < topicIds.size()) {
                findDeletions(disk, Optional.of(snapshot), byKind.get(false), topicIds, images);
            }
        }
        if (images.size() < topicIds.size()) {
            findDeletions(disk, Optional.empty(), byKind.get(false), topicIds, images);
        }
        return images;
    }

    private static boolean isSnapshot(Path file) {
        return MetadataFolder.snapshotOf(file.getFileName().toString()).isPresent();
    }

    private static void findDeletions(
            Disk disk, Optional<Path> snapshot, List<Path> log, Set<Uuid> topicIds, Map<Uuid, ClusterImage> images)
            throws IOException {
        ImageBuilder builder = new ImageBuilder(ClusterImage.empty(""));
        long endOffset = snapshot.flatMap(
                        file -> MetadataFolder.snapshotOf(file.getFileName().toString()))
                .map(OffsetAndEpoch::offset)
                .orElse(0L);
        Consumer<ApiMessage> applying = record -> {
            if (record instanceof RemoveTopicRecord removal && topicIds.contains(removal.topicId())) {
                images.putIfAbsent(removal.topicId(), builder.image());
            }
            builder.apply(record);
        };
        try {
            if (endOffset > 0) {
                new MetadataFiles(disk, List.of(snapshot.orElseThrow())).visit(new Replay(builder::apply, 0));
            }
            new MetadataFiles(disk, log).visit(new Replay(applying, endOffset));
        } catch (InvalidRecordException gap) {
            // The log no longer reaches back to this snapshot.
        }
    }

    private record Replay(Consumer<ApiMessage> records, long fromOffset) implements MetadataVisitor {
        @Override
        public void control(ControlType type, ByteBuffer value, long offset) {
            // The image has nothing of control records.
        }

        @Override
        public void record(VersionedRecord record, long offset) {
            if (offset >= fromOffset) {
                records.accept(record.message());
            }
        }

        @Override
        public void batchEnd(long lastOffset, int leaderEpoch, long maxTimestamp) {
            // The grouping into batches does not matter here.
        }
    }
}
