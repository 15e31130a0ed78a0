package io.ottla.broker.bin.shelf;

import io.ottla.broker.bin.field.Exemptions;
import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.data.logs.LogBin;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.driver.StoredMetadata;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the logs that a user has erased while this broker was away. The bin would otherwise keep them in two cases:
 *
 * <ul>
 *   <li>The topic was undeleted, and the new topic was then deleted with its bin off.
 *   <li>The broker was cut off, or lagged. It then gets the change of the setting and the deletion as one change of its image.
 * </ul>
 *
 * <p>Only the metadata log tells of both. A broker that was away is fenced, so it reads that log whenever it is unfenced
 * with logs in its bin, and when a deletion shows one of these cases. Owned by the keeper's thread, except for {@link
 * #follow}.
 */
final class MissedErasures {
    private static final Logger LOG = LoggerFactory.getLogger(MissedErasures.class);

    private final LogBin.Room room;
    private final Shelf shelf;
    /** The topics that may leave no log in the bin. Logs may still be on their way there. */
    private Set<Uuid> erased = Set.of();
    /** True once a topic was deleted in this run. Owned by the thread that delivers the images. */
    private boolean hasSeenDeletion;

    MissedErasures(LogBin.Room room, Shelf shelf) {
        this.room = room;
        this.shelf = shelf;
    }

    /** Called on the thread that delivers the images. */
    void follow(ClusterView before, ClusterView after, ImageDelta delta) {
        boolean isLookDue = isBack(before, after);
        for (ImageDelta.TopicDelta change : delta.topics().values()) {
            if (change instanceof ImageDelta.Deleted(TopicImage topic, Map<String, String> settings)) {
                boolean hadBin = !Exemptions.hasBinOff(before.image().configs().ofTopic(topic.name()));
                isLookDue |= Exemptions.hasBinOff(settings)
                        && (hadBin || formerIdOf(settings).isPresent());
                hasSeenDeletion = true;
            }
        }
        if (isLookDue) {
            boolean mayGetLogs = hasSeenDeletion;
            room.keeper().execute(() -> look(after.image().applied().offset(), mayGetLogs));
        }
    }

    private static boolean isBack(ClusterView before, ClusterView after) {
        BrokerRegistration own = after.image().nodes().broker(after.nodeId());
        return own != null && own.isActive() && own != before.image().nodes().broker(after.nodeId());
    }

    /** The id of the deleted topic from which an undelete has made the topic with these settings. */
    private static Optional<Uuid> formerIdOf(Map<String, String> settings) {
        return TopicMirror.of(settings)
                .flatMap(keys -> Origin.of(keys.source()))
                .filter(origin -> origin.kind() == Kind.TOPIC)
                .map(Origin::topicId);
    }

    private void look(long committedOffset, boolean mayGetLogs) {
        if (!mayGetLogs && shelf.items().stream().noneMatch(MissedErasures::isOfDeletedTopic)) {
            return;
        }
        try {
            erased = erasedAmong(StoredMetadata.settingsOfDeleted(
                    room.dirs().disk(), room.dirs().metadataDir().path(), committedOffset));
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
                next = formerIdOf(deleted.getOrDefault(next.get(), Map.of()));
            }
        });
        return found;
    }

    private static boolean isOfDeletedTopic(Shelf.Item item) {
        return item.holding().origin().kind() == Kind.TOPIC;
    }

    void dropIfErased(Shelf.Item item) {
        if (isOfDeletedTopic(item) && erased.contains(item.holding().origin().topicId())) {
            shelf.drop(item);
        }
    }
}
