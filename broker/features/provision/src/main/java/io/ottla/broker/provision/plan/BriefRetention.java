package io.ottla.broker.provision.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds a retention whose number was probably meant in a larger unit, such as 168 for a week in hours. */
public final class BriefRetention {
    private static final long MINUTE_MS = 60_000;
    private static final long DAY_MS = 86_400_000;
    private static final long BYTES_MIN = 1_000_000;

    private BriefRetention() {}

    /** Describes the harms of a topic's settings, or of the brokers' defaults for topics. */
    public static List<String> harms(Map<String, String> settings) {
        List<String> harms = new ArrayList<>();
        for (String key : List.of("retention.ms", "log.retention.ms")) {
            // A number of seconds, such as 604800 for a week, is rarely a whole number of minutes in milliseconds.
            number(settings, key)
                    .filter(ms -> ms < MINUTE_MS || (ms < DAY_MS && ms % MINUTE_MS != 0))
                    .ifPresent(ms -> harms.add(key + "=" + ms + " keeps only the records of the last "
                            + (ms < MINUTE_MS ? ms + " milliseconds" : ms / 1_000 + " seconds")));
        }
        for (String key : List.of("retention.bytes", "log.retention.bytes")) {
            number(settings, key)
                    .filter(bytes -> bytes < BYTES_MIN)
                    .ifPresent(
                            bytes -> harms.add(key + "=" + bytes + " keeps only " + bytes + " bytes of a partition"));
        }
        return harms;
    }

    /** Empty for "no limit", and for a value that the broker refuses. */
    private static Optional<Long> number(Map<String, String> settings, String key) {
        return Optional.ofNullable(settings.get(key))
                .map(String::strip)
                .filter(text -> text.matches("\\+?\\d{1,18}"))
                .map(Long::valueOf);
    }
}
