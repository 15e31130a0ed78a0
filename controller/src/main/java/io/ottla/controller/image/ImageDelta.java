package io.ottla.controller.image;

import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The differences between two images of the cluster's metadata. Listeners use it instead of comparing whole images.
 * Immutable.
 *
 * @param topics the changed topics by id
 * @param brokers the ids of brokers that registered, changed or were removed
 * @param configs the resources whose configurations changed
 * @param features true if a feature's level changed
 * @param quotas true if a client quota changed
 * @param security true if an access control entry, a credential or a token changed
 */
public record ImageDelta(
        SortedMap<Uuid, TopicDelta> topics,
        SortedSet<Integer> brokers,
        SortedSet<ConfigResource> configs,
        boolean features,
        boolean quotas,
        boolean security) {

    /** The change of one topic. */
    public sealed interface TopicDelta {}

    public record Created(TopicImage topic) implements TopicDelta {}

    /**
     * A topic that exists in both images.
     *
     * @param partitions the ids of new and changed partitions
     */
    public record Changed(TopicImage before, TopicImage after, SortedSet<Integer> partitions) implements TopicDelta {}

    /**
     * @param lastSettings the topic's own settings at its deletion. They may be newer than those of the earlier image.
     *     Empty if only a snapshot tells of the deletion
     */
    public record Deleted(TopicImage topic, Optional<Map<String, String>> lastSettings) implements TopicDelta {}

    /** A partition that exists in both images, and differs between them. */
    public record ChangedPartition(String topic, int id, PartitionRegistration before, PartitionRegistration after) {
        /** The name in logs and messages, such as {@code orders-0}. */
        public String name() {
            return topic + "-" + id;
        }
    }

    /** True if nothing that a delta lists has changed. An idle cluster makes two such images a second. */
    public boolean isEmpty() {
        return topics.isEmpty() && brokers.isEmpty() && configs.isEmpty() && !features && !quotas && !security;
    }

    /** The changed partitions, without new and deleted ones. Those of one topic are sorted by id. */
    public List<ChangedPartition> changedPartitions() {
        List<ChangedPartition> found = new ArrayList<>();
        for (TopicDelta change : topics.values()) {
            if (change instanceof Changed changed) {
                for (int id : changed.partitions()) {
                    PartitionRegistration before = changed.before().partition(id);
                    TopicImage topic = changed.after();
                    if (before != null) {
                        found.add(new ChangedPartition(topic.name(), id, before, topic.partition(id)));
                    }
                }
            }
        }
        return found;
    }

    /** Tells if the configuration of a broker changed, either its own or the default for all brokers. */
    public boolean configuresBroker(int id) {
        return configs.contains(ConfigResource.CLUSTER_DEFAULT) || configs.contains(ConfigResource.broker(id));
    }

    /** The changes from an empty image to {@code image}. */
    public static ImageDelta ofAll(ClusterImage image) {
        ImageChanges changes = new ImageChanges();
        addAll(image, changes);
        return changes.between(ClusterImage.empty(image.clusterId()), image);
    }

    /**
     * Finds the changes by comparing two whole images. Used after reading a snapshot. A snapshot does not tell what
     * has changed.
     */
    public static ImageDelta between(ClusterImage before, ClusterImage after) {
        ImageChanges changes = new ImageChanges();
        addAll(before, changes);
        addAll(after, changes);
        for (TopicImage topic : after.topics().all()) {
            if (!topic.equals(before.topics().topic(topic.id()))) {
                topic.partitions().keySet().forEach(id -> changes.notePartition(topic.id(), id));
            }
        }
        return changes.between(before, after);
    }

    private static void addAll(ClusterImage image, ImageChanges changes) {
        image.topics().byId().keySet().forEach(changes::noteTopic);
        image.nodes().brokers().keySet().forEach(changes::noteBroker);
        image.configs().byResource().keySet().forEach(changes::noteConfig);
        changes.noteFeatures();
        changes.noteQuotas();
        changes.noteSecurity();
    }
}
