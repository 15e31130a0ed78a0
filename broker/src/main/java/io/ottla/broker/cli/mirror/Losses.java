package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.KeeperReport;
import io.ottla.broker.mirror.report.MirrorSums;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.observe.status.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Says what a promotion without a wait gives up. The source may have taken records since its last answer. */
final class Losses {
    private Losses() {}

    static List<String> of(List<MirrorCluster.Topic> topics, Survey survey, String source, long nowMs) {
        Map<String, List<PartitionReport>> reports = survey.partitions().values().stream()
                .collect(Collectors.groupingBy(one -> one.partition().topic()));
        List<String> lines = new ArrayList<>();
        for (MirrorCluster.Topic topic : topics) {
            List<PartitionReport> own = reports.getOrDefault(topic.name(), List.of());
            // The source hides the records of a delayed topic until they are due.
            lines.add(topic.name() + ": " + of(own, topic.partitions(), nowMs - topic.delayMs()));
        }
        lines.add(
                MirrorStatus.ageOfOffsets(survey.keeper(source).orElse(KeeperReport.BEFORE_FIRST_ROUND))
                                .strip()
                        + " Consumers may get some records again, and a transaction may be whole in one partition and aborted in another.");
        return lines;
    }

    static String of(List<PartitionReport> reports, int partitions, long nowMs) {
        MirrorSums sums = MirrorSums.of(reports);
        int running = sums.partitions() - sums.stopped();
        int transactions =
                reports.stream().mapToInt(PartitionReport::openTransactions).sum();
        List<String> sentences = new ArrayList<>();
        if (running > 0) {
            Instant complete = Instant.ofEpochSecond((nowMs - sums.lagMs()) / 1000);
            boolean isFirstCopy = reports.stream().anyMatch(one -> one.stopped().isEmpty() && one.isFirstCopy());
            sentences.add((isFirstCopy
                            ? "the first copy was not seen to end. Records of any age "
                            : "complete up to " + complete + ". Later records ")
                    + (sums.lagRecords() > 0 ? "are lost: at least " + sums.lagRecords() + "." : "may be lost."));
        }
        if (running < partitions) {
            sentences.add("The loss in " + Words.some(partitions - running, "partition")
                    + " is unknown: stopped, or without a leader.");
        }
        if (transactions > 0) {
            sentences.add("Its partitions abort " + Words.some(transactions, "open transaction") + ".");
        }
        return String.join(" ", sentences);
    }
}
