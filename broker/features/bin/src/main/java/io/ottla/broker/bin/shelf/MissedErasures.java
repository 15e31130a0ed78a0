package io.ottla.broker.bin.shelf;

import io.ottla.broker.bin.field.Exemptions;
import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.data.logs.LogBin;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.driver.StoredMetadata;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the records that a user has erased while this broker was away. The bin would otherwise keep them in these cases:
 *
 * <ul>
 *   <li>A topic or its old records were undeleted, and the new topic was then deleted with its bin off.
 *   <li>The broker was cut off, or lagged. It then gets the change of the setting and the deletion as one change of its image.
 *   <li>It was cut off for so long that only a snapshot tells of the deletion. The bin may have been off.
 * </ul>
 *
 * <p>Only the metadata log tells of the first two. A broker that was away is fenced, so it reads that log whenever it is
 * unfenced with records in its bin, and when a deletion shows one of these cases. Owned by the keeper's thread, except for
 * {@link #follow}.
 */
final class MissedErasures {
    private static final Logger LOG = LoggerFactory.getLogger(MissedErasures.class);

    /** For so long after its return, a broker may bin the records that the other replicas have binned in its absence. */
    private static final long CATCH_UP_MS = 60_000;

    private final LogBin.Room room;
    private final Shelf shelf;
    private final Supplier<ClusterView> views;
    /** The topics that may leave no log in the bin. Logs may still be on their way there. */
    private Set<Uuid> erased = Set.of();
    /** Like {@link #erased}, for the topics whose last settings are unknown. */
    private final Set<Uuid> goneInSnapshot = new HashSet<>();
    /** By the id of the topic whose old records they have taken. */
    private Map<Uuid, List<ErasedUndelete>> undeletes = Map.of();
    /** The look that an empty bin did not need at the broker's return. */
    private Optional<Postponed> postponed = Optional.empty();
    /** True once a topic was deleted in this run. Owned by the thread that delivers the images. */
    private boolean hasSeenDeletion;

    private record Postponed(long committedOffset, long untilMs) {}

    MissedErasures(LogBin.Room room, Shelf shelf, Supplier<ClusterView> views) {
        this.room = room;
        this.shelf = shelf;
        this.views = views;
    }

    /** Called on the thread that delivers the images. */
    void follow(ClusterView before, ClusterView after, ImageDelta delta) {
        boolean isLookDue = isBack(before, after);
        for (ImageDelta.TopicDelta change : delta.topics().values()) {
            if (change instanceof ImageDelta.Deleted(TopicImage topic, Optional<Map<String, String>> settings)) {
                boolean hadBin = !Exemptions.hasBinOff(before.image().configs().ofTopic(topic.name()));
                isLookDue |= settings.filter(Exemptions::hasBinOff)
                        .filter(last -> hadBin || originOf(last).isPresent())
                        .isPresent();
                hasSeenDeletion = true;
                if (settings.isEmpty()) {
                    room.keeper().execute(() -> goneInSnapshot.add(topic.id()));
                }
            }
        }
        if (isLookDue) {
            boolean mayGetLogs = hasSeenDeletion;
            room.keeper().execute(() -> lookIfNeeded(after.image().applied().offset(), mayGetLogs));
        }
    }

    private static boolean isBack(ClusterView before, ClusterView after) {
        BrokerRegistration own = after.image().nodes().broker(after.nodeId());
        return own != null && own.isActive() && own != before.image().nodes().broker(after.nodeId());
    }

    /** The records from which an undelete has made the topic with these settings. */
    private static Optional<Origin> originOf(Map<String, String> settings) {
        return TopicMirror.of(settings).flatMap(keys -> Origin.of(keys.source()));
    }

    private static Optional<Uuid> formerIdOf(Map<String, String> settings, Kind kind) {
        return originOf(settings).filter(origin -> origin.kind() == kind).map(Origin::topicId);
    }

    private void lookIfNeeded(long committedOffset, boolean mayGetLogs) {
        if (mayGetLogs || !shelf.items().isEmpty()) {
            look(committedOffset);
        } else {
            postponed = Optional.of(new Postponed(committedOffset, room.keeper().nowMs() + CATCH_UP_MS));
        }
    }

    private void look(long committedOffset) {
        postponed = Optional.empty();
        Disk disk = room.dirs().disk();
        Path metadata = room.dirs().metadataDir().path();
        try {
            Map<Uuid, Map<String, String>> deleted = StoredMetadata.settingsOfDeleted(disk, metadata, committedOffset);
            erased = erasedAmong(deleted);
            undeletes = undeletesOfOldRecords(deleted, disk, metadata);
        } catch (IOException unreadable) {
            LOG.warn("Could not find out if topics in the bin were erased: {}", unreadable.getMessage());
        }
        List.copyOf(shelf.items()).forEach(this::dropIfErased);
    }

    /** Follows each erased topic back through all its undeletes. */
    private static Set<Uuid> erasedAmong(Map<Uuid, Map<String, String>> deleted) {
        Set<Uuid> found = new HashSet<>();
        deleted.forEach((topicId, settings) -> {
            Optional<Uuid> next = Optional.of(topicId).filter(_ -> Exemptions.hasBinOff(settings));
            while (next.isPresent() && found.add(next.get())) {
                next = formerIdOf(deleted.getOrDefault(next.get(), Map.of()), Kind.TOPIC);
            }
        });
        return found;
    }

    /** The metadata lacks the offsets that an undelete has taken. But they were in the bins when it created its topic. */
    private Map<Uuid, List<ErasedUndelete>> undeletesOfOldRecords(
            Map<Uuid, Map<String, String>> deleted, Disk disk, Path metadata) throws IOException {
        Map<Uuid, Uuid> sources = new HashMap<>();
        for (Uuid topicId : erased) {
            formerIdOf(deleted.getOrDefault(topicId, Map.of()), Kind.OLD_RECORDS)
                    .ifPresent(source -> sources.put(topicId, source));
        }
        int nodeId = views.get().nodeId();
        var creations = StoredMetadata.creations(disk, metadata, sources.keySet(), nodeId);
        Map<Uuid, ClusterImage> images = StoredMetadata.beforeCreation(disk, metadata, creations.keySet());
        Map<Uuid, List<ErasedUndelete>> found = new HashMap<>();
        creations.forEach((topicId, creation) -> {
            Uuid sourceId = sources.get(topicId);
            Optional<Set<Integer>> partitions = Optional.ofNullable(images.get(topicId))
                    .flatMap(then -> Optional.ofNullable(then.topics().topic(sourceId))
                            .map(source -> ErasedUndelete.partitionsOfOthers(source, then, nodeId)));
            long binnedByMs = creation.timeMs() + (creation.wasMissed() ? CATCH_UP_MS : 0);
            found.computeIfAbsent(sourceId, _ -> new ArrayList<>())
                    .add(new ErasedUndelete(binnedByMs, creation.wasMissed(), partitions));
        });
        return found;
    }

    /** Checks the binned segments that have just come to the shelf. */
    void noteSegments(Shelf.Item item) {
        postponed
                .filter(waiting -> item.holding().deletedMs() <= waiting.untilMs())
                .ifPresentOrElse(waiting -> look(waiting.committedOffset()), () -> dropIfErased(item));
    }

    void dropIfErased(Shelf.Item item) {
        Uuid topicId = item.holding().origin().topicId();
        if (item.deletion().isPresent() && (erased.contains(topicId) || goneInSnapshot.contains(topicId))) {
            shelf.drop(item);
        } else if (undeletes.containsKey(topicId)) {
            shelf.dropLastRuns(
                    item,
                    undeletes.get(topicId).stream()
                            .filter(undelete -> mayHaveTaken(undelete, item))
                            .toList());
        }
    }

    /** An undelete cannot have taken the old records that are still here, unless another replica was running. */
    private boolean mayHaveTaken(ErasedUndelete undelete, Shelf.Item item) {
        return undelete.partitions()
                .map(partitions -> partitions.contains(item.holding().partition()))
                .orElseGet(() -> !isOnlyCopy(item));
    }

    private boolean isOnlyCopy(Shelf.Item item) {
        PartitionRegistration partition = views.get()
                .image()
                .topics()
                .partition(item.holding().origin().topicId(), item.holding().partition());
        return partition != null && partition.replicas().size() == 1;
    }
}
