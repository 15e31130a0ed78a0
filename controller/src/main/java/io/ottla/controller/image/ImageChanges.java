package io.ottla.controller.image;

import io.ottla.wire.io.Uuid;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Collects the ids of everything that records have changed, so that two images can be compared without reading them in
 * full. Owned by {@link ImageBuilder}.
 */
final class ImageChanges {
    private final SortedMap<Uuid, SortedSet<Integer>> topics = new TreeMap<>();
    private final SortedSet<Integer> brokers = new TreeSet<>();
    private final SortedSet<ConfigResource> configs = new TreeSet<>();
    private final Map<Uuid, Map<String, String>> settingsOfDeleted = new TreeMap<>();
    private boolean features;
    private boolean quotas;
    private boolean security;

    void noteTopic(Uuid id) {
        topics.computeIfAbsent(id, any -> new TreeSet<>());
    }

    void noteDeletion(Uuid id, Map<String, String> lastSettings) {
        noteTopic(id);
        settingsOfDeleted.put(id, lastSettings);
    }

    void notePartition(Uuid topicId, int partitionId) {
        topics.computeIfAbsent(topicId, any -> new TreeSet<>()).add(partitionId);
    }

    void noteBroker(int id) {
        brokers.add(id);
    }

    void noteConfig(ConfigResource resource) {
        configs.add(resource);
    }

    void noteFeatures() {
        features = true;
    }

    void noteQuotas() {
        quotas = true;
    }

    void noteSecurity() {
        security = true;
    }

    /** The differences between the two images, among the collected ids. */
    ImageDelta between(ClusterImage before, ClusterImage after) {
        SortedMap<Uuid, ImageDelta.TopicDelta> topicDeltas = new TreeMap<>();
        topics.forEach((id, partitions) -> {
            TopicImage was = before.topics().topic(id);
            TopicImage is = after.topics().topic(id);
            if (was == null && is != null) {
                topicDeltas.put(id, new ImageDelta.Created(is));
            } else if (was != null && is == null) {
                topicDeltas.put(id, new ImageDelta.Deleted(was, Optional.ofNullable(settingsOfDeleted.get(id))));
            } else if (was != null) {
                SortedSet<Integer> differing = differing(was, is, partitions);
                if (!differing.isEmpty()
                        || was.partitions().size() != is.partitions().size()) {
                    topicDeltas.put(id, new ImageDelta.Changed(was, is, differing));
                }
            }
        });
        SortedSet<Integer> brokerIds = new TreeSet<>(brokers);
        brokerIds.removeIf(
                id -> isUnchanged(before.nodes().broker(id), after.nodes().broker(id)));
        SortedSet<ConfigResource> resources = new TreeSet<>(configs);
        resources.removeIf(
                resource -> before.configs().of(resource).equals(after.configs().of(resource)));
        return new ImageDelta(
                topicDeltas,
                brokerIds,
                resources,
                features && !before.features().levels().equals(after.features().levels()),
                quotas && !Objects.equals(before.quotas(), after.quotas()),
                security && !Objects.equals(before.security(), after.security()));
    }

    /** Compares the fenced state first. This is quick, and finds most changes. */
    private static boolean isUnchanged(BrokerRegistration was, BrokerRegistration is) {
        return was == null ? is == null : is != null && was.fenced() == is.fenced() && was.equals(is);
    }

    private static SortedSet<Integer> differing(TopicImage was, TopicImage is, SortedSet<Integer> partitions) {
        SortedSet<Integer> ids = new TreeSet<>(partitions);
        ids.removeIf(id -> Objects.equals(was.partition(id), is.partition(id)));
        return ids;
    }
}
