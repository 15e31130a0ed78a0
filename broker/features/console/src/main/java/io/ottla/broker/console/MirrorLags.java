package io.ottla.broker.console;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.mirror.report.MirrorField;
import io.ottla.broker.mirror.report.MirrorSums;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.TopicMirror;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Describes mirrors for the pages of their topics. Any thread may use it. */
public record MirrorLags(Supplier<ClusterView> views) {
    private static final int PROBLEMS_MAX = 5;

    /** True for a mirror before its promotion. */
    boolean has(String topic) {
        return mirrorOf(topic).isPresent();
    }

    private Optional<TopicMirror> mirrorOf(String topic) {
        return views.get().settingsOf(topic).mirror().filter(mirror -> !mirror.isPromoted() && !mirror.isRestore());
    }

    /**
     * Asks the leaders of a mirror for its lag and its faults. Empty if the topic is no mirror any more.
     *
     * @param leaders the leader of each partition, unless it has none or is out of reach
     */
    Optional<JsonObject> describe(String topic, Map<Integer, Integer> leaders, BrokerCalls viewer) {
        return mirrorOf(topic).map(mirror -> toJson(mirror, reports(topic, leaders, viewer)));
    }

    private static List<PartitionReport> reports(String topic, Map<Integer, Integer> leaders, BrokerCalls viewer) {
        List<PartitionReport> reports = new ArrayList<>();
        for (Integer leader : new TreeSet<>(leaders.values())) {
            try {
                MirrorField.reports(viewer.preferring(leader)).stream()
                        .flatMap(source -> source.partitions().stream())
                        .filter(one -> one.partition().topic().equals(topic)
                                && leader.equals(leaders.get(one.partition().partition())))
                        .forEach(reports::add);
            } catch (IOException silent) {
                // The page says how many partitions have no report.
            }
        }
        return reports;
    }

    private static JsonObject toJson(TopicMirror mirror, List<PartitionReport> reports) {
        MirrorSums sums = MirrorSums.of(reports);
        boolean hasLag = sums.partitions() > sums.stopped();
        List<PartitionReport> troubled = reports.stream()
                .filter(one -> one.trouble().isPresent())
                .sorted(Comparator.comparing(
                                (PartitionReport one) -> one.stopped().isEmpty())
                        .thenComparing(PartitionReport::partition))
                .toList();
        return new JsonObject()
                .put("source", mirror.source().name())
                .put("state", mirror.state().id())
                .putKnown("lag", hasLag ? sums.lagRecords() : -1)
                .putKnown("lagMs", hasLag ? sums.lagMs() : -1)
                .put("reportCount", sums.partitions())
                .put("problemCount", troubled.size())
                .put(
                        "problems",
                        troubled.stream().limit(PROBLEMS_MAX).toList(),
                        one -> new JsonObject()
                                .put("partition", one.partition().partition())
                                .put("problem", one.trouble().orElseThrow()));
    }
}
