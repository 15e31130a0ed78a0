package io.ottla.broker.cli.backup.job;

import io.ottla.broker.text.Words;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Words sizes and times. */
public final class Shown {
    private static final List<String> UNITS = List.of("kB", "MB", "GB", "TB", "PB", "EB");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private Shown() {}

    public static String bytes(long bytes) {
        int power = (Long.toString(bytes).length() - 1) / 3;
        return power == 0
                ? Words.some(bytes, "byte")
                : String.format(Locale.ROOT, "%.1f %s", (double) bytes / Math.pow(1_000, power), UNITS.get(power - 1));
    }

    /** Returns a text that {@code --to-datetime} takes. */
    public static String time(long timeMs) {
        return TIME.format(Instant.ofEpochMilli(timeMs));
    }
}
