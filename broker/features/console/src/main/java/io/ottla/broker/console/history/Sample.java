package io.ottla.broker.console.history;

import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.status.activity.Activity;
import io.ottla.broker.status.activity.Activity.Usage;
import io.ottla.broker.status.traffic.TrafficField;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Adds up the reports of the brokers for one tick, and tells which sums are complete. */
final class Sample {
    private final TopicsImage image;

    /** The brokers that may have taken records, and have not told how many. */
    private final Set<Integer> withoutRates;

    private final Map<Uuid, Usage> topics = new HashMap<>();
    private final Map<String, Activity.Group> groups = new LinkedHashMap<>();
    private final List<TrafficReport> traffic = new ArrayList<>();
    private final List<Integer> withoutAccounting = new ArrayList<>();
    private Usage total = Usage.NONE;
    private int ledPartitions;
    private int partitionsMin = Integer.MAX_VALUE;
    private int partitionsMax;
    private boolean hasAllTopics = true;
    private boolean hasAllGroups = true;

    /** Each is {@link Series#UNKNOWN} if it is not complete. */
    record Values(double recordsPerS, double bytesPerS, double sizeBytes) {
        private static Values of(Usage usage, boolean hasRates, boolean hasSize) {
            return new Values(
                    hasRates ? usage.recordsPerS() : Series.UNKNOWN,
                    hasRates ? usage.bytesPerS() : Series.UNKNOWN,
                    hasSize ? (double) usage.sizeBytes() : Series.UNKNOWN);
        }
    }

    /** @param expected the brokers that are running, or were running at the tick before */
    Sample(TopicsImage image, Collection<Integer> expected) {
        this.image = image;
        this.withoutRates = new TreeSet<>(expected);
    }

    void add(int brokerId, Activity report) {
        if (report.hasRates()) {
            withoutRates.remove(brokerId);
        }
        report.topics().forEach((id, usage) -> {
            ledPartitions += usage.ledPartitions();
            // The ACLs cannot be asked about a topic without a name, so it is in no sum.
            if (image.topic(id) != null) {
                topics.merge(id, usage, Usage::plus);
                total = total.plus(usage.withKnownRates());
            }
        });
        total = total.plus(report.otherTopics());
        ledPartitions += report.otherTopics().ledPartitions();
        hasAllTopics &= report.otherTopics().equals(Usage.NONE);
        partitionsMin = Math.min(partitionsMin, report.clusterPartitions());
        partitionsMax = Math.max(partitionsMax, report.clusterPartitions());
        // While a group moves to another coordinator, two brokers may report it.
        report.groups().forEach(group -> groups.putIfAbsent(group.name(), group));
        hasAllGroups &= report.hasAllGroups();
    }

    /** @param field empty if the broker has reported, but does not count the traffic of users */
    void addTraffic(int brokerId, Optional<TrafficField> field) {
        field.ifPresentOrElse(counted -> traffic.add(counted.rates()), () -> withoutAccounting.add(brokerId));
    }

    /** The rates of users and clients, from each broker that counts them. */
    List<TrafficReport> traffic() {
        return traffic;
    }

    List<Integer> brokersWithoutAccounting() {
        return List.copyOf(withoutAccounting);
    }

    boolean hasAllRates() {
        return withoutRates.isEmpty();
    }

    TopicsImage image() {
        return image;
    }

    /**
     * The size needs one leader for each partition: during an election, none or two may report it. The brokers know
     * different numbers of partitions while a topic is created.
     */
    Values ofCluster() {
        return Values.of(
                total, withoutRates.isEmpty(), ledPartitions >= partitionsMin && ledPartitions <= partitionsMax);
    }

    Values of(TopicImage topic) {
        Usage usage = topics.getOrDefault(topic.id(), Usage.NONE);
        boolean hasAllLeaders = usage.ledPartitions() == topic.partitions().size();
        return Values.of(usage, (hasAllLeaders || hasAllTopics) && !lacksRatesOf(topic), hasAllLeaders);
    }

    /** Any replica may have been the leader since the tick before. */
    private boolean lacksRatesOf(TopicImage topic) {
        return !withoutRates.isEmpty()
                && topic.partitions().values().stream()
                        .anyMatch(partition -> withoutRates.stream().anyMatch(partition.replicas()::contains));
    }

    /** The topics that have got records, the busiest first. */
    List<TopicImage> activeTopics() {
        return topics.entrySet().stream()
                .filter(topic -> topic.getValue().recordsPerS() > 0)
                .sorted(Comparator.comparingDouble(topic -> -topic.getValue().bytesPerS()))
                .map(topic -> image.topic(topic.getKey()))
                .toList();
    }

    Map<String, Activity.Group> groups() {
        return groups;
    }

    boolean hasAllGroups() {
        return hasAllGroups;
    }
}
