package io.ottla.broker.cli.backup.format;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of one run, which begins the keys of its objects. So runs need no lock.
 *
 * @param timeMs the run's beginning, and the time of its point
 * @param tag a random number
 */
public record RunId(long timeMs, int tag) {
    public static final String POINTS = "points/";
    public static final String CHECKPOINTS = "unfinished/";
    public static final String INDEXES = "index/";
    public static final String PACKS = "data/";

    /** Has an object for each recent run that was to copy all records anew. */
    public static final String FULL_RUNS = "full/";

    /** Has the points that can be brought back. */
    public static final String REMOVED = "removed/";

    /** Has a second copy of each index, and of the first point. Packs do not tell whose batches they hold. */
    public static final String SPARES = "spare/";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern KEY =
            Pattern.compile("[a-z]+/(\\d{8}T\\d{6}\\.\\d{3}Z)-([0-9a-f]{8})(?:(?:-\\d{8})?\\.json\\.gz|/\\d{8}\\.log)");

    /** Returns the run that has written an object. Empty for an object that is none of a backup. */
    public static Optional<RunId> in(String key) {
        Matcher parts = KEY.matcher(key);
        try {
            return parts.matches()
                    ? Optional.of(new RunId(
                            TIME.parse(parts.group(1), Instant::from).toEpochMilli(),
                            HexFormat.fromHexDigits(parts.group(2))))
                    : Optional.empty();
        } catch (DateTimeException noTime) {
            return Optional.empty();
        }
    }

    /** @throws IllegalArgumentException unless a run has written this key */
    public static long timeMsOf(String key) {
        return in(key).orElseThrow(() -> new IllegalArgumentException(key + " is no key of a backup"))
                .timeMs();
    }

    public String pointKey() {
        return keyIn(POINTS);
    }

    /** The key in a folder that has one object for a run. */
    public String keyIn(String folder) {
        return folder + this + ".json.gz";
    }

    /** The key for the second copy of an index or a point. */
    public static String spareOf(String key) {
        return SPARES + key.substring(key.indexOf('/') + 1);
    }

    /** @param period tells one removal of the point from another */
    public String removedKey(long period) {
        return REMOVED + this + "-" + digits(Math.floorMod(period, 100_000_000)) + ".json.gz";
    }

    public String checkpointKey(int number) {
        return CHECKPOINTS + this + "-" + digits(number) + ".json.gz";
    }

    public String indexKey(int number) {
        return INDEXES + this + "-" + digits(number) + ".json.gz";
    }

    /** {@code kafka-dump-log} needs a file's name to be a number. */
    public String packKey(int number) {
        return PACKS + this + "/" + digits(number) + ".log";
    }

    private static String digits(int number) {
        return String.format(Locale.ROOT, "%08d", number);
    }

    @Override
    public String toString() {
        return TIME.format(Instant.ofEpochMilli(timeMs)) + "-" + HexFormat.of().toHexDigits(tag);
    }
}
