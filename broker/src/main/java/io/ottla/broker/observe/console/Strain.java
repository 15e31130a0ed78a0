package io.ottla.broker.observe.console;

import io.ottla.broker.observe.lag.Position;
import io.ottla.storage.budget.StateBudget;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The warnings about a cluster that works, but whose clients have a problem: lag, hot partitions, and refusals. */
final class Strain {
    /** Healthy clients commit at least twice in this time, with the defaults of consumers and of Kafka Streams. */
    private static final long LAG_MS = 60_000;

    /** A group without members is behind at this many records, however young they are. */
    private static final long UNREAD_RECORDS = 1_000;

    /** Slower producers without keys stay with one partition for seconds, which would look hot. */
    private static final double HOT_RECORDS_PER_S = 1_000;

    /** A hot partition gets this many times the average of the others. */
    private static final double HOT_FACTOR = 3;

    /** The name of a group may have 32 KiB, which would fill the page. */
    private static final int NAME_LENGTH_MAX = 100;

    private Strain() {}

    /** Tells that this broker's budget for state runs out. Refusals begin a little below its limit, so this rounds up. */
    static Optional<Condition> memory(StateBudget budget) {
        long percent = Math.ceilDiv(budget.usedBytes() * 100, budget.limitBytes());
        if (percent <= StateBudget.WARNING_PERCENT) {
            return Optional.empty();
        }
        String advice = ": its log says what to do";
        return Optional.of(
                percent < 100
                        ? new Condition(
                                Condition.Level.WARNING,
                                "This broker's state takes " + percent + " % of its budget" + advice,
                                null)
                        : new Condition(
                                Condition.Level.BAD,
                                "This broker has no memory left for new groups, producers or topics" + advice,
                                null));
    }

    /** Names the group that is furthest behind. Groups with members come first, since the others may be abandoned. */
    static Optional<Condition> lag(Collection<Snapshot.Group> groups) {
        List<Snapshot.Group> behind = groups.stream().filter(Strain::isBehind).toList();
        return behind.stream()
                .min(Comparator.comparing(Snapshot.Group::isEmpty)
                        .thenComparingLong(group -> -group.lag().orElse(0)))
                .map(group -> new Condition(
                        Condition.Level.WARNING,
                        lagSentence(group, behind.size()),
                        "groups/"
                                + URLEncoder.encode(group.name(), StandardCharsets.UTF_8)
                                        .replace("+", "%20")));
    }

    private static boolean isBehind(Snapshot.Group group) {
        return Position.lagMs(group.positions()).orElse(0) >= LAG_MS
                || (group.isEmpty() && group.lag().orElse(0) >= UNREAD_RECORDS);
    }

    /** True if the group has stopped with few records left. It is probably abandoned, and harms nobody. */
    private static boolean isLeftOver(Snapshot.Group group) {
        return group.isEmpty() && group.lag().orElse(0) < UNREAD_RECORDS;
    }

    /** True if the warning of {@link #lag} is about more than abandoned groups. */
    static boolean isLagUrgent(Collection<Snapshot.Group> groups) {
        return groups.stream().anyMatch(group -> isBehind(group) && !isLeftOver(group));
    }

    private static String shortened(String name) {
        return name.codePointCount(0, name.length()) > NAME_LENGTH_MAX
                ? name.substring(0, name.offsetByCodePoints(0, NAME_LENGTH_MAX)) + "…"
                : name;
    }

    private static String lagSentence(Snapshot.Group group, int groupCount) {
        long records = group.lag().orElse(0);
        return String.format(
                        Locale.ROOT,
                        "Group %s is %,d %s behind",
                        group.name().isBlank() ? '"' + shortened(group.name()) + '"' : shortened(group.name()),
                        records,
                        records == 1 ? "record" : "records")
                + (group.isEmpty() ? ", and has no members" : ", by a minute or more")
                + (groupCount > 1 ? "; " + groupCount + " groups lag in all" : "");
    }

    /** Names the hot partition of the busiest topic that has one. */
    static Optional<Condition> heat(Collection<Snapshot.Topic> topics) {
        return topics.stream()
                .filter(topic -> !topic.isInternal() && topic.partitions().size() > 1 && isHot(topic))
                .max(Comparator.comparingDouble(Snapshot.Topic::recordsPerS))
                .map(topic -> new Condition(Condition.Level.WARNING, heatSentence(topic), "topics/" + topic.name()));
    }

    private static boolean isHot(Snapshot.Topic topic) {
        double most = busiest(topic).recordsPerS();
        double others = (topic.recordsPerS() - most) / (topic.partitions().size() - 1);
        return most >= HOT_RECORDS_PER_S && most >= HOT_FACTOR * others;
    }

    private static String heatSentence(Snapshot.Topic topic) {
        Snapshot.Partition hot = busiest(topic);
        return "Partition " + hot.index() + " of " + topic.name() + " is hot: it gets "
                + Math.round(100 * hot.recordsPerS() / topic.recordsPerS()) + " % of the records";
    }

    private static Snapshot.Partition busiest(Snapshot.Topic topic) {
        return Collections.max(topic.partitions(), Comparator.comparingDouble(Snapshot.Partition::recordsPerS));
    }
}
