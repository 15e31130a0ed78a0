package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.MirrorField;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.text.Words;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Tells from the reports of a leader why its mirrors may lack records of their source. */
public final class ReportedDelays {
    /** From this lag on, {@code ottla status} also warns. */
    private static final long LAG_MAX_MS = 60_000;

    private ReportedDelays() {}

    /** Asks the leader once. The returned function gives a partition's reason, or nothing if the mirror keeps up. */
    public static Function<TopicPartition, Optional<String>> at(BrokerCalls brokers, int leader) {
        Map<TopicPartition, PartitionReport> reports = new HashMap<>();
        try {
            if (leader >= 0) {
                MirrorField.reports(brokers.preferring(leader)).stream()
                        .flatMap(source -> source.partitions().stream())
                        .forEach(report -> reports.put(report.partition(), report));
            }
        } catch (IOException silent) {
            // The leader's partitions have no report, and so count as behind.
        }
        return partition -> reasonOf(reports.get(partition));
    }

    /** @param report null if the leader has none */
    private static Optional<String> reasonOf(PartitionReport report) {
        if (report == null) {
            return Optional.of("no leader reports on the mirror, or the user lacks Describe on the cluster");
        }
        if (report.trouble().isPresent()) {
            return report.trouble();
        }
        if (!report.hasReachedSource()) {
            return Optional.of("the source has not responded yet");
        }
        if (report.isFirstCopy() && report.lagRecords() > 0) {
            return Optional.of("the first copy is not finished");
        }
        return report.lagMs() >= LAG_MAX_MS
                ? Optional.of("it is " + Words.span(report.lagMs()) + " behind")
                : Optional.empty();
    }
}
