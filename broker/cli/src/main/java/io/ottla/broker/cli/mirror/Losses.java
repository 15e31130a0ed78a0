package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.KeeperReport;
import io.ottla.broker.mirror.report.MirrorSums;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Says what a promotion without a wait gives up. The source may have taken records since its last answer. */
final class Losses {
    private Losses() {}

    static List<String> of(List<MirrorCluster.Topic> topics, Survey survey, String source, long nowMs) {
        var byPartition = survey.partitions();
        Map<String, List<PartitionReport>> reports = byPartition.values().stream()
                .collect(Collectors.groupingBy(one -> one.partition().topic()));
        List<String> lines = new ArrayList<>();
        for (MirrorCluster.Topic topic : topics) {
            List<PartitionReport> own = reports.getOrDefault(topic.name(), List.of());
            lines.add(topic.name() + ": " + of(own, topic.partitions(), nowMs - topic.hiddenMs(byPartition)));
        }
        lines.add(
                MirrorStatus.ageOfOffsets(survey.keeper(source).orElse(KeeperReport.BEFORE_FIRST_ROUND))
                                .strip()
                        + " Consumers may get some records again, and a transaction may be whole in one partition and aborted in another.");
        return lines;
    }

    /** @param dueMs the source shows its records up to this time */
    static String of(List<PartitionReport> reports, int partitions, long dueMs) {
        List<PartitionReport> known = reports.stream()
                .filter(one -> one.stopped().isEmpty() && (one.hasReachedSource() || one.lastTimestampMs() >= 0))
                .toList();
        int transactions =
                reports.stream().mapToInt(PartitionReport::openTransactions).sum();
        List<String> sentences = new ArrayList<>();
        if (!known.isEmpty()) {
            long lost = MirrorSums.of(known).lagRecords();
            sentences.add(extentOf(known, dueMs) + (lost > 0 ? " are lost: at least " + lost + "." : " may be lost."));
        }
        if (known.size() < partitions) {
            sentences.add("The loss in " + Words.some(partitions - known.size(), "partition")
                    + " is unknown: stopped, without a leader, or empty and cut off from the source.");
        }
        if (transactions > 0) {
            sentences.add("Its partitions abort " + Words.some(transactions, "open transaction") + ".");
        }
        return String.join(" ", sentences);
    }

    /** A leader that has yet to reach the source knows only its log, which is the beginning of the source's. */
    private static String extentOf(List<PartitionReport> known, long dueMs) {
        if (known.stream().anyMatch(one -> one.hasReachedSource() && one.isFirstCopy())) {
            return "the first copy was not seen to end. Records of any age";
        }
        ToLongFunction<PartitionReport> completeMs =
                one -> one.hasReachedSource() ? dueMs - one.lagMs() : one.lastTimestampMs();
        PartitionReport slowest = Collections.min(known, Comparator.comparingLong(completeMs));
        return "complete up to " + Instant.ofEpochSecond(completeMs.applyAsLong(slowest) / 1000)
                + (slowest.hasReachedSource()
                        ? ""
                        : ", the time of the last record in partition "
                                + slowest.partition().partition() + ", whose present leader has not reached the source")
                + ". Later records";
    }
}
