package io.ottla.controller.configdef;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The place where the log of a reversed partition and that of its new source part. The key {@code ottla.mirror.forks}
 * lists those of a topic in the order of its partitions, such as {@code 500,120+30,70+2!}.
 *
 * @param offset from here on, an offset may mean another record at the source
 * @param ownOffsets the number of offsets whose records the source lacks; after the plus
 * @param isCopiedAnew true if the records before {@code offset} cannot stay either; the exclamation mark
 */
public record Fork(long offset, long ownOffsets, boolean isCopiedAnew) {
    /** The key's value after a promotion has cancelled the reversal. Any offset may mean another record at the source. */
    public static final String UNKNOWN = "unknown";

    private static final Pattern TEXT = Pattern.compile("(\\d{1,18})(?:\\+(\\d{1,18}))?(!)?");

    /** Returns none unless the whole text is valid. */
    public static List<Fork> parse(String text) {
        List<Fork> forks = new ArrayList<>();
        for (String entry : text.strip().split(",", -1)) {
            Matcher parts = TEXT.matcher(entry);
            if (!parts.matches()) {
                return List.of();
            }
            long ownOffsets = parts.group(2) == null ? 0 : Long.parseLong(parts.group(2));
            forks.add(new Fork(Long.parseLong(parts.group(1)), ownOffsets, parts.group(3) != null));
        }
        return List.copyOf(forks);
    }

    public static String textOf(List<Fork> forks) {
        return forks.stream().map(Fork::text).collect(Collectors.joining(","));
    }

    private String text() {
        return offset + (ownOffsets > 0 ? "+" + ownOffsets : "") + (isCopiedAnew ? "!" : "");
    }

    /** Each replica moves its former records from this offset on into files. */
    public long cutOffset() {
        return isCopiedAnew ? 0 : offset;
    }

    /** True if the leader's log had to get shorter. */
    public boolean cuts() {
        return isCopiedAnew || ownOffsets > 0;
    }
}
