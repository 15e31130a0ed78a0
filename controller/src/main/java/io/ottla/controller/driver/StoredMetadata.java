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
import io.ottla.wire.record.metadata.TopicRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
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
                new CheckpointFiles(disk).read(files.getFirst(), Replay.into(builder, 0));
            }
            new MetadataFiles(disk, files.subList(snapshot.isPresent() ? 1 : 0, files.size()))
                    .visit(Replay.into(builder, snapshotEndOffset));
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
        return before(
                record ->
                        record instanceof RemoveTopicRecord removal ? Optional.of(removal.topicId()) : Optional.empty(),
                disk,
                dataFolder,
                topicIds);
    }

    /** Like {@link #beforeDeletion}, for the image in which each of these topics was created. */
    public static Map<Uuid, ClusterImage> beforeCreation(Disk disk, Path dataFolder, Set<Uuid> topicIds)
            throws IOException {
        return before(
                record -> record instanceof TopicRecord topic ? Optional.of(topic.topicId()) : Optional.empty(),
                disk,
                dataFolder,
                topicIds);
    }

    /** @param topicOf returns the topic's id for the wanted kind of record */
    private static Map<Uuid, ClusterImage> before(
            Function<ApiMessage, Optional<Uuid>> topicOf, Disk disk, Path dataFolder, Set<Uuid> topicIds)
            throws IOException {
        Map<Boolean, List<Path>> byKind = filesByKind(disk, dataFolder);
        Map<Uuid, ClusterImage> images = new HashMap<>();
        RecordVisitor keeping = (record, _, before) -> topicOf.apply(record)
                .filter(topicIds::contains)
                .ifPresent(topicId -> images.putIfAbsent(topicId, before.image()));
        // An older snapshot is of use only if a record lies before the newer one.
        for (Path snapshot : byKind.get(true).reversed()) {
            if (images.size() < topicIds.size()) {
                search(disk, Optional.of(snapshot), byKind.get(false), keeping);
            }
        }
        if (images.size() < topicIds.size()) {
            search(disk, Optional.empty(), byKind.get(false), keeping);
        }
        return images;
    }

    /**
     * Finds the last settings of each topic whose deletion is still in the metadata log. Reads an intact log at most three
     * times, however many snapshots it has.
     *
     * @param committedOffset later deletions are left out
     */
    public static Map<Uuid, Map<String, String>> settingsOfDeleted(Disk disk, Path dataFolder, long committedOffset)
            throws IOException {
        Map<Boolean, List<Path>> byKind = filesByKind(disk, dataFolder);
        Map<Uuid, Map<String, String>> settings = new HashMap<>();
        RecordVisitor keeping = (record, offset, before) -> {
            if (record instanceof RemoveTopicRecord removal
                    && offset <= committedOffset
                    && !settings.containsKey(removal.topicId())) {
                ClusterImage image = before.image();
                Optional.ofNullable(image.topics().topic(removal.topicId()))
                        .ifPresent(topic ->
                                settings.put(topic.id(), image.configs().ofTopic(topic.name())));
            }
        };
        List<Path> snapshots = byKind.get(true);
        List<Path> log = byKind.get(false);
        if (log.isEmpty()) {
            return settings;
        }
        if (!snapshots.isEmpty()) {
            search(disk, Optional.of(snapshots.getLast()), log, keeping);
            // A replay from the oldest snapshot that the log reaches passes all later snapshots.
            for (Path older : snapshots.subList(0, snapshots.size() - 1)) {
                if (reachesBackTo(log.getFirst(), older) && search(disk, Optional.of(older), log, keeping)) {
                    break;
                }
            }
        }
        search(disk, Optional.empty(), log, keeping);
        return settings;
    }

    /** Finds the creations of these topics that are still in the metadata log, as one broker has seen them. */
    public static Map<Uuid, TopicCreations.Creation> creations(
            Disk disk, Path dataFolder, Set<Uuid> topicIds, int brokerId) throws IOException {
        var creations = new TopicCreations(topicIds, brokerId);
        if (!topicIds.isEmpty()) {
            new MetadataFiles(disk, filesByKind(disk, dataFolder).get(false)).visit(creations);
        }
        return creations.found();
    }

    /** The names of both files begin with an offset of 20 digits. */
    private static boolean reachesBackTo(Path firstSegment, Path snapshot) {
        String baseOffset = firstSegment.getFileName().toString().replace(".log", "");
        return baseOffset.compareTo(snapshot.getFileName().toString()) <= 0;
    }

    private interface RecordVisitor {
        void visit(ApiMessage record, long offset, ImageBuilder before);
    }

    /** The snapshots are listed under true, and the log's segments under false. */
    private static Map<Boolean, List<Path>> filesByKind(Disk disk, Path dataFolder) throws IOException {
        return MetadataFiles.in(disk, new MetadataFolder(dataFolder)).paths().stream()
                .collect(Collectors.partitioningBy(StoredMetadata::isSnapshot));
    }

    private static boolean isSnapshot(Path file) {
        return MetadataFolder.snapshotOf(file.getFileName().toString()).isPresent();
    }

    /** Returns false if a record does not fit the metadata before it, which ends the search. */
    private static boolean search(Disk disk, Optional<Path> snapshot, List<Path> log, RecordVisitor visitor)
            throws IOException {
        ImageBuilder builder = new ImageBuilder(ClusterImage.empty(""));
        long endOffset = snapshot.flatMap(
                        file -> MetadataFolder.snapshotOf(file.getFileName().toString()))
                .map(OffsetAndEpoch::offset)
                .orElse(0L);
        ObjLongConsumer<ApiMessage> applying = (record, offset) -> {
            visitor.visit(record, offset, builder);
            builder.apply(record);
        };
        try {
            if (endOffset > 0) {
                new MetadataFiles(disk, List.of(snapshot.orElseThrow())).visit(Replay.into(builder, 0));
            }
            new MetadataFiles(disk, log).visit(new Replay(applying, endOffset));
            return true;
        } catch (InvalidRecordException gap) {
            // The log no longer reaches back to this snapshot.
            return false;
        }
    }

    private record Replay(ObjLongConsumer<ApiMessage> records, long fromOffset) implements MetadataVisitor {
        static Replay into(ImageBuilder builder, long fromOffset) {
            return new Replay((record, _) -> builder.apply(record), fromOffset);
        }

        @Override
        public void control(ControlType type, ByteBuffer value, long offset) {
            // The image has nothing of control records.
        }

        @Override
        public void record(VersionedRecord record, long offset) {
            if (offset >= fromOffset) {
                records.accept(record.message(), offset);
            }
        }

        @Override
        public void batchEnd(long lastOffset, int leaderEpoch, long maxTimestamp) {
            // The grouping into batches does not matter here.
        }
    }
}
