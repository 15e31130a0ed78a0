package io.ottla.broker.mirror.report;

import java.util.Arrays;
import java.util.Locale;

/** Why a partition is no longer copied. Its records stay, and so does the reason, in {@code ottla.mirror.stopped}. */
public enum StopReason {
    DIVERGED(
            "the source has other records than the mirror, as after an unclean election, or its topic was created anew"),
    STALE("the mirror was behind for too long, and compaction at the source may have removed tombstones that it lacks");

    private final String text;

    StopReason(String text) {
        this.text = text;
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The words for a stored reason. */
    public static String describe(String id) {
        return Arrays.stream(values())
                .filter(reason -> reason.id().equals(id))
                .map(reason -> id + ": " + reason.text)
                .findFirst()
                .orElse(id);
    }
}
