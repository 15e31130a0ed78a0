package io.ottla.broker.text;

import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** Turns counts, times and names into the words of findings. */
public final class Words {
    /** The name of a group may have 32 KiB, which would fill the screen. */
    private static final int NAME_LENGTH_MAX = 100;

    private Words() {}

    /** Returns {@code 1 topic} or {@code 1,200 topics}. */
    public static String some(long count, String thing) {
        return String.format(Locale.ROOT, "%,d %s%s", count, thing, count == 1 ? "" : "s");
    }

    /** Returns {@code broker 2} or {@code brokers 2, 3}. */
    public static String numbered(String thing, Collection<Integer> ids) {
        return thing
                + (ids.size() == 1 ? " " : "s ")
                + ids.stream().sorted().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Names the first of several things, as in {@code orders-0 and 4 more}. */
    public static String firstOf(Object first, long count) {
        return count == 1 ? first.toString() : String.format(Locale.ROOT, "%s and %,d more", first, count - 1);
    }

    /** A number of bytes, such as "35 MiB". */
    public static String size(long bytes) {
        if (bytes >= 10L << 30) {
            return (bytes >> 30) + " GiB";
        }
        return bytes >= 10 << 20 ? (bytes >> 20) + " MiB" : Math.ceilDiv(bytes, 1 << 10) + " KiB";
    }

    /** Rounds down to the largest unit of which there are two. */
    public static String span(long ms) {
        Duration span = Duration.ofMillis(ms);
        if (span.toDays() >= 2) {
            return some(span.toDays(), "day");
        }
        if (span.toHours() >= 2) {
            return some(span.toHours(), "hour");
        }
        return span.toMinutes() >= 2 ? some(span.toMinutes(), "minute") : some(span.toSeconds(), "second");
    }

    /** Shortens a name that a client has chosen, and puts a blank one in quotes. */
    public static String name(String name) {
        String shortened = name.codePointCount(0, name.length()) > NAME_LENGTH_MAX
                ? name.substring(0, name.offsetByCodePoints(0, NAME_LENGTH_MAX)) + "…"
                : name;
        return name.isBlank() ? '"' + shortened + '"' : shortened;
    }
}
