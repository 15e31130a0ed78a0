package io.ottla.broker.provision.loss;

import io.ottla.broker.text.Times;
import io.ottla.broker.text.Words;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The records that a change deletes. The numbers are differences of offsets, so they include the markers of
 * transactions, and the records that compaction has removed.
 *
 * @param total the records of the partitions that were counted
 * @param untilMs about the time of the newest record that goes, or {@link #NO_TIME}
 * @param unread for each group, the number of these records that it has not read
 */
public record RecordLoss(long count, long total, long untilMs, Map<String, Long> unread, Set<Doubt> doubts) {
    static final long NO_TIME = -1;

    public static final RecordLoss NONE = new RecordLoss(0, 0, NO_TIME, Map.of(), Set.of());

    private static final int NAMED_GROUPS_MAX = 10;

    /** A reason why the truth may differ. */
    public enum Doubt {
        /** The count assumes that all records of a partition have the same size. */
        ESTIMATE(""),
        /** A coordinator has not told its groups' offsets. */
        GROUPS(""),
        OFFSETS("not all leaders tell their offsets"),
        SIZES("not all brokers tell the sizes of their logs, which needs Describe on the cluster"),
        SETTINGS("the settings that would apply are hidden, for lack of DescribeConfigs"),
        EXTENT("only the commands count so many partitions");

        /** Completes "since"; empty unless the count leaves out records. */
        private final String cause;

        Doubt(String cause) {
            this.cause = cause;
        }
    }

    public static RecordLoss unknown(Doubt doubt) {
        return new RecordLoss(0, 0, NO_TIME, Map.of(), Set.of(doubt));
    }

    public static RecordLoss sum(Iterable<RecordLoss> losses) {
        long count = 0;
        long total = 0;
        long untilMs = NO_TIME;
        Map<String, Long> unread = new TreeMap<>();
        Set<Doubt> doubts = EnumSet.noneOf(Doubt.class);
        for (RecordLoss loss : losses) {
            count += loss.count;
            total += loss.total;
            untilMs = Math.max(untilMs, loss.untilMs);
            loss.unread.forEach((group, records) -> unread.merge(group, records, Long::sum));
            doubts.addAll(loss.doubts);
        }
        return new RecordLoss(count, total, untilMs, unread, doubts);
    }

    /** True only if it is certain that nothing goes. */
    public boolean isNone() {
        return count == 0 && causes().isEmpty();
    }

    /** Returns sentences such as "The new retention deletes at most 400 of 1,000 records, written up to about ...". */
    public String text(String subject, ZoneId zone) {
        String causes = causes();
        if (count == 0) {
            return subject
                    + (causes.isEmpty()
                            ? " deletes no record now."
                            : " deletes an unknown number of records, since " + causes + ".");
        }
        List<String> sentences = new ArrayList<>();
        sentences.add(String.format(
                Locale.ROOT,
                "%s deletes %s %,d of %s, %s.",
                subject,
                causes.isEmpty() && !doubts.contains(Doubt.ESTIMATE) ? "at most" : "up to about",
                count,
                Words.some(total, "record"),
                untilMs == NO_TIME ? "of unknown dates" : "written up to about " + Times.shown(untilMs, zone)));
        if (!causes.isEmpty()) {
            sentences.add("More may go, since " + causes + ".");
        }
        if (!unread.isEmpty()) {
            sentences.add("Groups that have not read them: " + groups() + ".");
        }
        if (doubts.contains(Doubt.GROUPS)) {
            sentences.add("The offsets of some groups are unknown.");
        } else if (unread.isEmpty()) {
            sentences.add("No group that you may see still has to read them.");
        }
        return String.join(" ", sentences);
    }

    private String causes() {
        return doubts.stream()
                .sorted()
                .map(doubt -> doubt.cause)
                .filter(cause -> !cause.isEmpty())
                .collect(Collectors.joining(", and "));
    }

    private String groups() {
        String named = unread.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Collections.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(NAMED_GROUPS_MAX)
                .map(group -> Words.name(group.getKey()) + " (" + Words.some(group.getValue(), "record") + ")")
                .collect(Collectors.joining(", "));
        return Words.firstOf(named, 1 + Math.max(0, unread.size() - NAMED_GROUPS_MAX));
    }
}
