package io.ottla.broker.cli;

import io.ottla.broker.status.hot.HotReport;
import io.ottla.broker.status.hot.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Puts the report of {@code ottla hot} into lines. */
final class HotText {
    private static final String ROW = "  %7s %6s  %s";

    private HotText() {}

    static List<String> lines(HotReport report) {
        List<String> lines = new ArrayList<>(List.of(verdict(report)));
        for (HotReport.Topic topic : report.topics()) {
            lines.addAll(List.of("", heading(topic), ROW.formatted("records", "bytes", "of the topic")));
            topic.busiest().forEach(partition -> lines.addAll(rows(topic, partition)));
            if (!topic.advice().isEmpty()) {
                lines.add("  What helps:");
                topic.advice().forEach(advice -> lines.add("  - " + advice));
            }
        }
        report.traffic().ifPresent(traffic -> {
            lines.add("");
            lines.addAll(TrafficText.lines(traffic));
        });
        if (!report.notes().isEmpty()) {
            lines.add("");
            lines.addAll(report.notes());
        }
        return lines;
    }

    private static String verdict(HotReport report) {
        if (report.topics().isEmpty()) {
            return "No recent records were found in the topics that you may see. Ask again while producers write.";
        }
        List<String> hot = report.topics().stream()
                .flatMap(topic -> topic.busiest().stream()
                        .filter(HotReport.Partition::isHot)
                        .map(partition -> name(topic, partition)))
                .toList();
        return hot.isEmpty() ? "No partition is hot. These are the busiest." : "Hot: " + String.join(", ", hot);
    }

    private static String heading(HotReport.Topic topic) {
        return "Topic " + topic.name() + ", " + count(topic.partitionCount(), "partition") + ": "
                + count(topic.records(), "record")
                + (topic.bytes() == 0 ? "" : " with " + count(topic.bytes(), "byte"))
                + " in the last " + Math.round(topic.spanMs() / 1000.0) + " s";
    }

    private static List<String> rows(HotReport.Topic topic, HotReport.Partition partition) {
        List<String> rows = new ArrayList<>();
        rows.add(row(
                partition.ofTopic(),
                name(topic, partition) + " on broker " + partition.leader() + (partition.isHot() ? ", hot" : "") + " ("
                        + count(partition.sampledRecords(), "record") + " read)"));
        partition.keys().forEach(key -> rows.add(row(key.ofTopic(), "  key " + key.text())));
        if (partition.keys().isEmpty() && partition.sampledRecords() > 0) {
            rows.add(ROW.formatted("", "", "  many keys, all of them small"));
        }
        for (HotReport.Client client : partition.clients()) {
            String records =
                    percent(client.ofPartition().records() * partition.ofTopic().records());
            rows.add(ROW.formatted(
                    records,
                    "",
                    "  client \"" + client.clientId() + "\", user \"" + client.user() + "\" ("
                            + percent(client.ofPartition().bytes()) + " of the partition's bytes as sent)"));
        }
        if (partition.clients().isEmpty()) {
            rows.add(ROW.formatted("", "", "  clients: unknown, idle now, or all small"));
        }
        return rows;
    }

    private static String name(HotReport.Topic topic, HotReport.Partition partition) {
        return topic.name() + "-" + partition.index();
    }

    private static String row(Share share, String subject) {
        return ROW.formatted(percent(share.records()), percent(share.bytes()), subject);
    }

    private static String percent(double share) {
        if (share == 0) {
            return "-";
        }
        return share < 0.01 ? "<1%" : Math.round(100 * share) + "%";
    }

    private static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }
}
