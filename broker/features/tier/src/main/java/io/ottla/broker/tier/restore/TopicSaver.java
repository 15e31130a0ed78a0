package io.ottla.broker.tier.restore;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.controller.configdef.TopicKeyTable;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.remote.Era;
import io.ottla.storage.remote.SavedState;
import io.ottla.storage.remote.SavedTopic;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Saves the cluster's topics. A saved topic that the cluster lacks may await its restore, so it stays until its deletion is
 * proved. Used by one of the store's threads at a time.
 */
final class TopicSaver {

    /** Kafka's list of remote segments. An empty copy would make Kafka give them up. */
    private static final String REMOTE_METADATA = "__remote_log_metadata";

    private final SavedState saved;
    private final StoreCheck check;
    private final Supplier<Set<Uuid>> deletedTopics;
    private final LastSaved<List<SavedTopic>> last = new LastSaved<>();

    /** The absent topics for which the metadata log, which is slow to read, has shown no deletion. */
    private Set<Uuid> foreign = Set.of();

    TopicSaver(SavedState saved, Supplier<Set<Uuid>> deletedTopics, StoreCheck check) {
        this.saved = saved;
        this.check = check;
        this.deletedTopics = deletedTopics;
    }

    static List<SavedTopic> topicsOf(ClusterView view) {
        Map<String, String> defaults = view.defaults().ofMost(view.brokerConfigs(), view.image());
        Map<Set<String>, Map<String, String>> byOwnKeys = new HashMap<>();
        return view.image().topics().all().stream()
                .filter(topic ->
                        !InternalTopics.contains(topic.name()) && !topic.name().equals(REMOTE_METADATA))
                .sorted(Comparator.comparing(TopicImage::name))
                .map(topic -> describe(
                        topic,
                        view.image(),
                        byOwnKeys.computeIfAbsent(
                                view.image().configs().ofTopic(topic.name()).keySet(),
                                own -> TopicKeyTable.carriedDefaults(Way.BUCKET, own, defaults))))
                .toList();
    }

    private static SavedTopic describe(TopicImage topic, ClusterImage image, Map<String, String> defaults) {
        PartitionRegistration first = topic.partition(0);
        return new SavedTopic(
                topic.name(),
                topic.id(),
                topic.partitions().size(),
                first.replicas().size() - first.removingReplicas().size(),
                image.configs().ofTopic(topic.name()),
                defaults,
                Era.startOf(first.leaderEpoch()),
                image.nextProducerId());
    }

    void save(List<SavedTopic> present) throws IOException {
        if (last.skips(present)) {
            return;
        }
        check.run();
        List<SavedTopic> before = saved.topics();
        Set<Uuid> absent = before.stream().map(SavedTopic::id).collect(Collectors.toCollection(HashSet::new));
        present.forEach(topic -> absent.remove(topic.id()));
        if (!absent.isEmpty()) {
            absent.removeAll(saved.bucket().tombstones().keySet());
        }
        if (!foreign.containsAll(absent)) {
            // Segments may outlive a deletion, and then need their settings. For them, only a tombstone is proof.
            Set<Uuid> deleted = new HashSet<>(deletedTopics.get());
            deleted.removeAll(saved.bucket().topics().keySet());
            absent.removeAll(deleted);
        }
        foreign = absent;
        List<SavedTopic> after = Stream.concat(
                        before.stream().filter(topic -> absent.contains(topic.id())), present.stream())
                .toList();
        if (!after.equals(before)) {
            saved.saveTopics(after);
        }
        last.note(present);
    }
}
