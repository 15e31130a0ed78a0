package io.ottla.controller.image;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.Collection;
import java.util.List;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * All topics, by name and by id. An immutable part of {@link ClusterImage}.
 *
 * @param byName sorted by name
 * @param byId the same topics
 * @param namesByMetricName the topic names with a dot or an underscore, by their name in metrics. Metrics turn each dot
 *     into an underscore. So a new topic {@code a.b} is refused if there is a topic {@code a_b}
 * @param counts numbers of partitions, for example of those without a leader
 * @param index the partitions of each broker
 */
public record TopicsImage(
        TreePMap<String, TopicImage> byName,
        TreePMap<Uuid, TopicImage> byId,
        TreePMap<String, TreePSet<String>> namesByMetricName,
        PartitionCounts counts,
        PartitionIndex index) {
    public static final TopicsImage EMPTY = new TopicsImage(
            TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), PartitionCounts.NONE, PartitionIndex.EMPTY);

    /** The topic with this name; null when it does not exist. */
    public TopicImage topic(String name) {
        return byName.get(name);
    }

    /** The topic with this id; null when it does not exist. */
    public TopicImage topic(Uuid id) {
        return byId.get(id);
    }

    /** The partition; null when there is no such topic or partition. */
    public PartitionRegistration partition(String name, int partitionId) {
        TopicImage topic = byName.get(name);
        return topic == null ? null : topic.partition(partitionId);
    }

    /** The partition; null when there is no such topic or partition. */
    public PartitionRegistration partition(Uuid id, int partitionId) {
        TopicImage topic = byId.get(id);
        return topic == null ? null : topic.partition(partitionId);
    }

    /** All topics, sorted by name. */
    public Collection<TopicImage> all() {
        return byName.values();
    }

    /** Takes a partition with its topic and its number. */
    @FunctionalInterface
    public interface Visitor {
        void visit(TopicImage topic, int partitionId, PartitionRegistration partition);
    }

    /** Visits these partitions, which must exist. */
    public void forEach(List<TopicPartition> names, Visitor visitor) {
        TopicImage topic = null;
        for (TopicPartition name : names) {
            if (topic == null || !topic.name().equals(name.topic())) {
                topic = byName.get(name.topic());
            }
            visitor.visit(topic, name.partition(), topic.partition(name.partition()));
        }
    }

    /**
     * The topics that have the same name in metrics as a topic {@code name}. For example, {@code a.b} collides with
     * {@code a_b}. May include {@code name} itself.
     */
    public Collection<String> collidingWith(String name) {
        return namesByMetricName.getOrDefault(metricName(name), TreePSet.empty());
    }

    /** A copy with a topic that has no partitions yet. */
    TopicsImage withNew(TopicImage topic) {
        return new TopicsImage(
                byName.plus(topic.name(), topic),
                byId.plus(topic.id(), topic),
                withMetricName(topic.name()),
                counts,
                index);
    }

    /** A copy with a new or changed partition of a topic in this image. */
    TopicsImage with(TopicImage topic, int partitionId, PartitionRegistration partition) {
        PartitionRegistration before = topic.partition(partitionId);
        TopicImage changed = topic.with(partitionId, partition);
        return new TopicsImage(
                byName.plus(topic.name(), changed),
                byId.plus(topic.id(), changed),
                namesByMetricName,
                counts.replace(before, partition),
                index.replace(new TopicPartition(topic.name(), partitionId), before, partition));
    }

    TopicsImage without(TopicImage topic) {
        return new TopicsImage(
                byName.minus(topic.name()),
                byId.minus(topic.id()),
                withoutMetricName(topic.name()),
                counts.without(topic),
                index.without(topic));
    }

    private TreePMap<String, TreePSet<String>> withMetricName(String name) {
        if (!hasCollisionCharacter(name)) {
            return namesByMetricName;
        }
        TreePSet<String> names = namesByMetricName.getOrDefault(metricName(name), TreePSet.empty());
        return names.contains(name) ? namesByMetricName : namesByMetricName.plus(metricName(name), names.plus(name));
    }

    private TreePMap<String, TreePSet<String>> withoutMetricName(String name) {
        TreePSet<String> names = namesByMetricName.get(metricName(name));
        if (names == null) {
            return namesByMetricName;
        }
        TreePSet<String> left = names.minus(name);
        return left.isEmpty()
                ? namesByMetricName.minus(metricName(name))
                : namesByMetricName.plus(metricName(name), left);
    }

    private static boolean hasCollisionCharacter(String name) {
        return name.indexOf('.') >= 0 || name.indexOf('_') >= 0;
    }

    private static String metricName(String name) {
        return name.replace('.', '_');
    }
}
