package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.MirrorSums;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.mirror.transfer.stock.Stock;
import io.ottla.broker.text.Words;
import java.util.ArrayList;
import java.util.List;

/** Turns a stock into lines for people. Pure. */
final class StockLines {

    private StockLines() {}

    static String arrived(List<MirrorCluster.Topic> topics, Stock stock) {
        int partitions =
                topics.stream().mapToInt(MirrorCluster.Topic::partitions).sum();
        return "Arrived: " + Words.some(topics.size(), "topic") + " with " + Words.some(partitions, "partition")
                + ", the offsets of " + Words.some(stock.groups().size(), "group")
                + ", the settings of " + Words.some(stock.configuredGroups().size(), "group")
                + ", and " + Words.some(stock.acls(), "ACL") + ".";
    }

    /** The remarks on the records of one topic. */
    static List<String> remarksOn(String topic, List<PartitionReport> reports) {
        List<String> remarks = new ArrayList<>();
        long missed = MirrorSums.of(reports).missedOffsets();
        if (missed > 0) {
            remarks.add(
                    "the source deleted " + Words.some(missed, "offset") + " of " + topic + " before they were copied");
        }
        long skipped = MirrorSums.of(reports).skippedOffsets();
        if (skipped > 0) {
            remarks.add(
                    topic + " skips " + Words.some(skipped, "offset")
                            + " at its end, for which the source sends no records. Compaction leaves such a gap before Kafka 4.0");
        }
        return remarks;
    }
}
