package io.ottla.broker.bin.shelf;

import io.ottla.broker.bin.field.Exemptions;
import io.ottla.broker.bin.field.Holding;
import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.bin.field.PartitionFacts;
import io.ottla.broker.bin.field.TopicFacts;
import io.ottla.broker.data.logs.LogBin;
import io.ottla.controller.driver.StoredMetadata;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.PartitionFolder;
import io.ottla.storage.dirs.StrayLog;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.CompleteSegments;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.environment.PendingDeletions.Deletion;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts deleted logs and records on the {@link Shelf}. Owned by the keeper's thread. A disk that refuses gets no bin. */
final class Intake {
    private static final Logger LOG = LoggerFactory.getLogger(Intake.class);

    private final LogBin.Room room;
    private final Disk disk;
    private final Shelf shelf;
    private final MissedErasures erasures;

    /** The logs that are not yet on disk, with the arguments for {@link KeptLog#force}. */
    private final SequencedMap<Shelf.Key, CompleteSegments> unforced = new LinkedHashMap<>();

    private boolean isForcing;

    /** The origin of the segments in each open log's folder. */
    private final Map<TopicPartition, Origin> withSegments = new HashMap<>();

    Intake(LogBin.Room room, Shelf shelf, MissedErasures erasures) {
        this.room = room;
        this.disk = room.dirs().disk();
        this.shelf = shelf;
        this.erasures = erasures;
    }

    /** False for internal topics, and for those that have turned the bin off. */
    static boolean takesRecordsOf(String topic, ClusterImage image) {
        return !Exemptions.isInternal(topic)
                && !Exemptions.hasBinOff(image.configs().ofTopic(topic));
    }

    /** See {@link LogBin#label}. */
    boolean label(FoundPartition log, ClusterImage last, LogCondition condition, CompleteSegments complete) {
        TopicImage topic = last.topics().topic(log.topicId().orElseThrow());
        int index = log.partition().partition();
        if (topic == null || topic.partition(index) == null || !takesRecordsOf(topic.name(), last)) {
            return false;
        }
        LogCheckpoint checkpoint = log.checkpoint();
        try {
            // After a kill, the checkpoint may lie before records that were deleted earlier.
            long first = Math.max(
                    checkpoint.logStartOffset(),
                    KeptSegments.in(disk, log.folder()).endOffset());
            var label = new Label(
                    new Origin(Kind.TOPIC, topic.name(), topic.id()),
                    TopicFacts.of(last, topic),
                    PartitionFacts.of(index, topic.partition(index)),
                    new Offsets(first, Math.max(first, log.highWatermark())),
                    checkpoint.recoveryPoint(),
                    checkpoint.cleanedOffset(),
                    !condition.damage().isEmpty(),
                    room.keeper().nowMs());
            label.write(disk, log.folder());
            if (complete.endOffset() > label.recoveryPoint()) {
                unforced.put(new Shelf.Key(label.origin(), index, true), complete);
            }
            return true;
        } catch (IOException refused) {
            LOG.warn("Could not keep {} in the bin: {}", log.partition(), refused.getMessage());
            return false;
        }
    }

    /** Labels the logs whose topics were deleted while the broker was down, or just before it was killed. */
    Set<FoundPartition> labelFound(List<FoundPartition> unknown, Set<Uuid> deletedTopics) {
        Set<FoundPartition> labelled = new HashSet<>();
        List<FoundPartition> bare = new ArrayList<>();
        for (FoundPartition log : unknown) {
            if (keptIn(log.folder()).isPresent()) {
                labelled.add(log);
            } else if (log.topicId().filter(deletedTopics::contains).isPresent()) {
                bare.add(log);
            }
        }
        Set<Uuid> ids = bare.stream().flatMap(log -> log.topicId().stream()).collect(Collectors.toSet());
        try {
            Map<Uuid, ClusterImage> images = StoredMetadata.beforeDeletion(
                    disk, room.dirs().metadataDir().path(), ids);
            for (FoundPartition log : bare) {
                ClusterImage last = images.get(log.topicId().orElseThrow());
                if (last != null && label(log, last, LogCondition.SOUND, CompleteSegments.NONE)) {
                    labelled.add(log);
                }
            }
        } catch (IOException unreadable) {
            LOG.warn("Could not keep the logs of deleted topics in the bin: {}", unreadable.getMessage());
        }
        return labelled;
    }

    private Optional<KeptLog> keptIn(Path folder) {
        try {
            return KeptLog.in(disk, folder);
        } catch (IOException unreadable) {
            LOG.warn("Could not read the bin's label in {}: {}", folder, unreadable.getMessage());
            return Optional.empty();
        }
    }

    /** A kill may have ended a purge before the label's deletion was on disk. A power failure would bring the label back. */
    void noteLeftover(Path folder) {
        try {
            if (!disk.exists(Label.pathIn(folder))) {
                disk.forceDirectory(folder);
            }
        } catch (IOException refused) {
            LOG.debug("Could not force {}, whose deletion follows", folder, refused);
        }
    }

    /** Returns true if the folder has a label. */
    boolean takes(Deletion deletion) {
        Path folder = deletion.files().getFirst();
        PartitionFolder.parse(folder.getFileName().toString())
                .map(PartitionFolder::partition)
                .filter(withSegments::containsKey)
                .ifPresent(this::noteSegments);
        Optional<KeptLog> log = keptIn(folder);
        try {
            if (log.isPresent()) {
                Holding holding = log.get().holding();
                var item = new Shelf.Item(holding, folder, Optional.of(deletion));
                shelf.put(item);
                erasures.dropIfErased(item);
                if (holding.offsets().end() > 0) {
                    unforced.putIfAbsent(
                            new Shelf.Key(holding.origin(), holding.partition(), true), CompleteSegments.NONE);
                }
                forceSoon();
            }
            return log.isPresent();
        } catch (IOException unreadable) {
            LOG.warn("Could not keep {} in the bin: {}", folder, unreadable.getMessage());
            return false;
        }
    }

    /** One log at a time, so that new topics need not wait. */
    private void forceSoon() {
        if (!isForcing && !unforced.isEmpty()) {
            isForcing = true;
            room.keeper().later(1, () -> {
                isForcing = false;
                Optional.ofNullable(unforced.firstEntry()).ifPresent(next -> force(next.getKey()));
                forceSoon();
            });
        }
    }

    /** Forces a log now, if it still waits for that. */
    void force(Shelf.Key key) {
        CompleteSegments complete = unforced.remove(key);
        Optional<KeptLog> log =
                Optional.ofNullable(complete).flatMap(_ -> shelf.find(key)).flatMap(item -> keptIn(item.folder()));
        try {
            if (log.isPresent()) {
                log.get().force(complete);
            }
        } catch (IOException goneOrRefused) {
            LOG.debug("Could not force {} to disk", log.get().folder(), goneOrRefused);
        }
    }

    /** Looks for binned segments in the present folder of a partition, and forgets those of an earlier one. */
    void noteSegments(TopicPartition partition) {
        Optional<Origin> former = Optional.ofNullable(withSegments.remove(partition));
        former.flatMap(origin -> shelf.find(new Shelf.Key(origin, partition.partition(), false)))
                .ifPresent(shelf::forget);
        Optional<Path> folder =
                room.dirs().dirOf(partition).map(dir -> dir.path().resolve(PartitionFolder.nameOf(partition)));
        try {
            Optional<Uuid> topicId = folder.isEmpty() ? Optional.empty() : new StrayLog(disk, folder.get()).topicId();
            if (topicId.isPresent()) {
                var origin = new Origin(Kind.OLD_RECORDS, partition.topic(), topicId.get());
                withSegments.put(partition, origin);
                if (former.isEmpty()) {
                    // A kill may have ended a purge before its deletions were on disk.
                    disk.forceDirectory(folder.get());
                }
                shelf.refresh(origin, partition.partition(), folder.get());
                shelf.find(new Shelf.Key(origin, partition.partition(), false)).ifPresent(erasures::noteSegments);
            }
        } catch (IOException unreadable) {
            LOG.warn("Could not look for the bin's records of {}: {}", partition, unreadable.getMessage());
        }
    }
}
