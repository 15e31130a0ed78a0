package io.ottla.broker.peer.client;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The note that a backup leaves in its cluster. It is the metadata of each offset that the backup commits for {@link
 * #GROUP}, such as {@code point.ms=1700000000000 max.age.ms=3600000 gaps=acls,quotas}. Readers ignore further words.
 *
 * @param pointMs the time of a complete point
 * @param maxAgeMs the age above which the point is too old, or {@link #NO_LIMIT}
 * @param gaps the names of the point's gaps of which the cluster warns. The metadata has only the first few
 * @param limits the names of its other gaps
 */
public record BackupMark(long pointMs, long maxAgeMs, List<String> gaps, List<String> limits) {
    public static final String GROUP = "ottla-backup";
    public static final long NO_LIMIT = 0;

    private static final Pattern TEXT = Pattern.compile("point\\.ms=(\\d{1,18}) max\\.age\\.ms=(\\d{1,18})(?: .*)?");

    /** Each offset repeats the names. */
    private static final int NAMES_CHARACTERS_MAX = 160;

    public BackupMark(long pointMs, long maxAgeMs) {
        this(pointMs, maxAgeMs, List.of(), List.of());
    }

    /** Returns the mark of the latest point among the offsets of {@link #GROUP}. Other metadata is skipped. */
    public static Optional<BackupMark> newest(Stream<GroupOffsets.Offset> offsets) {
        return offsets.map(offset -> String.valueOf(offset.metadata()))
                .distinct()
                .map(TEXT::matcher)
                .filter(Matcher::matches)
                .map(text -> new BackupMark(
                        Long.parseLong(text.group(1)),
                        Long.parseLong(text.group(2)),
                        namesIn(text.group(), "gaps="),
                        namesIn(text.group(), "limits=")))
                .max(Comparator.comparingLong(BackupMark::pointMs));
    }

    /** Returns the {@link #newest} mark if the offsets are those of {@link #GROUP}. */
    public static Optional<BackupMark> of(String groupId, List<GroupOffsets.Row> rows) {
        return groupId.equals(GROUP) ? newest(rows.stream().map(GroupOffsets.Row::offset)) : Optional.empty();
    }

    public String metadata() {
        return "point.ms=" + pointMs + " max.age.ms=" + maxAgeMs + word("gaps=", gaps) + word("limits=", limits);
    }

    private static String word(String key, List<String> names) {
        String all = String.join(",", names);
        return all.isEmpty()
                ? ""
                : " " + key
                        + (all.length() > NAMES_CHARACTERS_MAX ? all.substring(0, NAMES_CHARACTERS_MAX) + "..." : all);
    }

    private static List<String> namesIn(String metadata, String key) {
        return Stream.of(metadata.split(" "))
                .filter(word -> word.startsWith(key))
                .flatMap(word -> Stream.of(word.substring(key.length()).split(",")))
                .toList();
    }

    /** Returns 0 for a point from the future, since the backup has another clock. */
    public long ageMs(long nowMs) {
        return Math.max(0, nowMs - pointMs);
    }

    public boolean hasLimit() {
        return maxAgeMs != NO_LIMIT;
    }

    public boolean isTooOld(long nowMs) {
        return hasLimit() && ageMs(nowMs) > maxAgeMs;
    }
}
