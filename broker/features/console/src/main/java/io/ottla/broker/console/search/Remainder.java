package io.ottla.broker.console.search;

import io.ottla.broker.console.request.Refusal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The offsets of a partition that a search has yet to read. As {@code PARTITION:FROM:END}, it tells where to go on. */
public record Remainder(int partition, long fromOffset, long endOffset) {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,9}):([0-9]{1,18}):([0-9]{1,18})");

    /** The remainder of a search that begins. */
    private static final Remainder ALL = new Remainder(0, 0, Long.MAX_VALUE);

    /** @param text empty for a search that begins */
    public static Remainder parse(String text) throws Refusal {
        if (text.isEmpty()) {
            return ALL;
        }
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw Refusal.wrong("\"next\" must be the field of that name in the search's last response");
        }
        return new Remainder(
                Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)));
    }

    public long size() {
        return Math.max(0, endOffset - fromOffset);
    }

    public Remainder from(long offset) {
        return new Remainder(partition, Math.max(fromOffset, offset), endOffset);
    }

    /** Leaves out what an earlier step has read of this partition, and what has arrived since. So each search ends. */
    public Remainder within(Remainder earlier) {
        return partition == earlier.partition
                ? new Remainder(
                        partition, Math.max(fromOffset, earlier.fromOffset), Math.min(endOffset, earlier.endOffset))
                : this;
    }

    @Override
    public String toString() {
        return partition + ":" + fromOffset + ":" + endOffset;
    }
}
