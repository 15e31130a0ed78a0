package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.Gap;
import io.ottla.broker.mirror.report.MirrorSums;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.mirror.report.Stock;
import io.ottla.broker.observe.status.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a stock into lines for people. Pure. */
final class StockLines {
    /** Of the remarks, and of the gaps of each kind, no more are shown. */
    private static final int SHOWN_MAX = 20;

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

    static List<String> notes(List<String> remarks) {
        return first(remarks, "Note", remark -> remark + ".");
    }

    /** Each gap with its name, and after those with the same advice, that advice. */
    static List<String> missing(String label, List<Gap> gaps) {
        List<String> lines = new ArrayList<>();
        groupedBy(gaps, Gap::advice).forEach((advice, alike) -> {
            lines.addAll(first(alike, label, StockLines::describe));
            lines.add("  " + advice);
        });
        return lines;
    }

    /** Each gap with its name, where no advice is of use any more. */
    static List<String> givenUp(String label, List<Gap> gaps) {
        return groupedBy(gaps, Gap::kind).values().stream()
                .flatMap(alike -> first(alike, label, StockLines::describe).stream())
                .toList();
    }

    /** The value of {@code --accept} for these gaps. A kind stands for more names than are shown. */
    static String acceptance(List<Gap> gaps) {
        return groupedBy(gaps, Gap::kind).entrySet().stream()
                .flatMap(kind -> {
                    List<String> names =
                            kind.getValue().stream().map(Gap::name).distinct().toList();
                    return names.size() > SHOWN_MAX ? Stream.of(kind.getKey()) : names.stream();
                })
                .collect(Collectors.joining(","));
    }

    private static String describe(Gap gap) {
        return gap.sentence() + " [" + gap.name() + "]";
    }

    private static Map<String, List<Gap>> groupedBy(List<Gap> gaps, Function<Gap, String> key) {
        return gaps.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private static <T> List<String> first(List<T> all, String label, Function<T, String> words) {
        List<String> lines = new ArrayList<>();
        all.stream().limit(SHOWN_MAX).forEach(each -> lines.add(label + ": " + words.apply(each)));
        if (all.size() > SHOWN_MAX) {
            lines.add(label + ": " + (all.size() - SHOWN_MAX)
                    + " more like these. 'ottla mirror status --json' lists them.");
        }
        return lines;
    }
}
