package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.KeeperReport;
import io.ottla.broker.mirror.report.MirrorField;
import io.ottla.broker.mirror.report.MirrorSums;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.mirror.report.SourceReport;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.GapLines;
import io.ottla.broker.mirror.transfer.stock.Stock;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer of {@code ottla mirror status}: the state of each source and of its topics. */
public final class MirrorStatus {
    /** A longer name of a topic widens only its own row. */
    private static final int NAME_WIDTH_MAX = 60;

    private final Survey survey;
    private final Map<String, List<MirrorCluster.Topic>> bySource = new TreeMap<>();
    private final Map<String, List<PartitionReport>> byTopic = new HashMap<>();

    MirrorStatus(List<MirrorCluster.Topic> topics, Survey survey) {
        this.survey = survey;
        survey.byBroker().values().stream().flatMap(List::stream).forEach(report -> topicsOf(report.name()));
        topics.forEach(topic -> topicsOf(topic.mirror().source().name()).add(topic));
        survey.partitions()
                .forEach((name, report) -> byTopic.computeIfAbsent(name.topic(), any -> new ArrayList<>())
                        .add(report));
    }

    /** @param source empty for all */
    public static MirrorStatus of(MirrorCluster cluster, Optional<String> source) throws IOException {
        MirrorStatus status = new MirrorStatus(cluster.topics(), cluster.survey(MirrorField.Extras.STOCK));
        if (source.isPresent() && !status.bySource.containsKey(source.get())) {
            throw new IOException("the cluster has no source named " + source.get());
        }
        source.ifPresent(name -> status.bySource.keySet().retainAll(Set.of(name)));
        return status;
    }

    private List<MirrorCluster.Topic> topicsOf(String source) {
        return bySource.computeIfAbsent(source, any -> new ArrayList<>());
    }

    private List<PartitionReport> reportsOf(MirrorCluster.Topic topic) {
        return topic.mirror().isPromoted() ? List.of() : byTopic.getOrDefault(topic.name(), List.of());
    }

    private Optional<String> patternOf(String source) {
        return survey.of(source)
                .map(SourceReport::pattern)
                .filter(pattern -> !pattern.isEmpty())
                .findFirst();
    }

    public List<String> lines() {
        if (bySource.isEmpty()) {
            return List.of("The cluster has no mirrors. To add one, set "
                    + MirrorChoice.key("NAME", "bootstrap.servers") + " on each broker.");
        }
        List<String> lines = new ArrayList<>();
        bySource.forEach((source, topics) -> {
            Optional<KeeperReport> keeper = survey.keeper(source);
            if (topics.isEmpty() && keeper.isEmpty()) {
                lines.add("Source " + source + ": no topics. 'ottla mirror start " + source + "' chooses them.");
                return;
            }
            boolean isCopying = topics.isEmpty()
                    || topics.stream().anyMatch(topic -> !topic.mirror().isPromoted());
            lines.add("Source " + source + ": " + Words.some(topics.size(), "topic")
                    + patternOf(source)
                            .map(pattern -> ", and new ones that match '" + pattern + "'")
                            .orElse("") + "."
                    + keeper.filter(any -> isCopying)
                            .map(MirrorStatus::ageOfOffsets)
                            .orElse(""));
            lines.addAll(
                    table(source, topics, keeper.map(KeeperReport::leftRecords).orElse(Map.of())));
            keeper.map(MirrorStatus::problems).orElse(List.of()).forEach(problem -> lines.add("  " + problem));
        });
        return Collections.unmodifiableList(lines);
    }

    /** Some problems are gaps too, and are then shown with their advice. */
    private static List<String> problems(KeeperReport keeper) {
        List<Gap> gaps = keeper.stock().orElse(Stock.NONE).gaps();
        Set<String> ofGaps = gaps.stream().map(Gap::sentence).collect(Collectors.toSet());
        Stream<String> others = keeper.problems().stream().filter(problem -> !ofGaps.contains(problem));
        return Stream.concat(
                        others.map(problem -> "Problem: " + problem),
                        GapLines.OF_MIRROR.missing("Problem", gaps).stream())
                .toList();
    }

    static String ageOfOffsets(KeeperReport keeper) {
        if (keeper.roundAgeMs() < 0) {
            return " The age of the groups' offsets is unknown.";
        }
        boolean mayLackGroups = keeper.stock().orElse(Stock.NONE).gaps().stream()
                .anyMatch(gap -> gap.kind().equals(Gap.Kind.HIDDEN_GROUPS.id()));
        return mayLackGroups
                ? " The offsets of hidden groups are not copied."
                : " The groups' offsets are " + Words.span(keeper.roundAgeMs()) + " old.";
    }

    private List<String> table(String source, List<MirrorCluster.Topic> topics, Map<String, Long> left) {
        int width = topics.stream()
                .mapToInt(topic -> topic.name().length())
                .filter(length -> length <= NAME_WIDTH_MAX)
                .reduce("TOPIC".length(), Math::max);
        String format = "  %-" + width + "s  %-9s  %10s  %13s  %11s  %s";
        List<String> lines = new ArrayList<>();
        for (MirrorCluster.Topic topic : topics) {
            MirrorSums sums = MirrorSums.of(reportsOf(topic));
            boolean hasLag = sums.partitions() > sums.stopped();
            lines.add(String.format(
                            Locale.ROOT,
                            format,
                            topic.name(),
                            topic.mirror().state().id(),
                            topic.partitions(),
                            hasLag ? sums.lagRecords() : "-",
                            hasLag ? sums.lagMs() / 1000 : "-",
                            note(source, topic, left.getOrDefault(topic.name(), 0L)))
                    .stripTrailing());
        }
        if (!topics.isEmpty()) {
            lines.addFirst(
                    String.format(Locale.ROOT, format, "TOPIC", "STATE", "PARTITIONS", "LAG (RECORDS)", "LAG (S)", "")
                            .stripTrailing());
        }
        return lines;
    }

    private String note(String source, MirrorCluster.Topic topic, long leftRecords) {
        if (topic.mirror().isPromoted()) {
            return leftRecords == 0 ? "" : "the source has " + Words.some(leftRecords, "more record");
        }
        if (topic.mirror().isReversing()) {
            return "it is read-only, and its logs are compared with the source's";
        }
        List<PartitionReport> reports = reportsOf(topic);
        List<PartitionReport> troubled = reports.stream()
                .filter(one -> one.trouble().isPresent())
                .sorted(Comparator.comparing(one -> one.stopped().isEmpty()))
                .toList();
        if (!troubled.isEmpty()) {
            PartitionReport first = troubled.getFirst();
            return "partition " + Words.firstOf(first.partition().partition(), troubled.size()) + ": "
                    + first.trouble().orElseThrow();
        }
        if (reports.size() < topic.partitions()) {
            return "a partition is not copied: " + Survey.whyUnreported(source);
        }
        long missed = MirrorSums.of(reports).missedOffsets();
        if (missed > 0) {
            return "the source deleted " + Words.some(missed, "offset") + " before they were copied";
        }
        long skipped = MirrorSums.of(reports).skippedOffsets();
        if (skipped > 0) {
            return "the source sends no records for " + Words.some(skipped, "offset")
                    + " at its end, which a promotion skips";
        }
        return reports.stream().anyMatch(PartitionReport::isFirstCopy) ? "the first copy is under way" : "";
    }

    public JsonObject toJson() {
        return new JsonObject().put("sources", bySource.keySet(), source -> {
            KeeperReport keeper = survey.keeper(source).orElse(KeeperReport.BEFORE_FIRST_ROUND);
            Stock stock = keeper.stock().orElse(Stock.NONE);
            return new JsonObject()
                    .put("name", source)
                    .put("pattern", patternOf(source).orElse(null))
                    .putKnown("offsetsAgeMs", keeper.roundAgeMs())
                    .putTexts("activeGroups", keeper.activeGroups())
                    .putTexts("problems", keeper.problems())
                    .put("missing", stock.gaps(), Gap::toJson)
                    .putTexts(
                            "notes",
                            stock.remarks().stream().map(Stock.Entry::text).toList())
                    .put(
                            "topics",
                            bySource.get(source),
                            topic -> new JsonObject()
                                    .put("name", topic.name())
                                    .put("state", topic.mirror().state().id())
                                    .put("partitionCount", topic.partitions())
                                    .put("leftRecords", (long)
                                            keeper.leftRecords().getOrDefault(topic.name(), 0L))
                                    .put("partitions", reportsOf(topic), PartitionReport::toJson));
        });
    }
}
