package io.ottla.storage.log;

import java.util.List;
import java.util.Optional;

/**
 * The leader's log from which a follower last copied a gap. Compaction made the gap because later records had replaced
 * those in it. So the follower's log is only right as long as the partition keeps all records below {@code highWatermark}.
 *
 * @param highWatermark the leader's, when it sent the gap
 */
public record GapSource(long highWatermark, int leaderEpoch) {
    private static final String PREFIX = "gap-source-";

    /** Finds the source among the names of a log's files. */
    public static Optional<GapSource> in(List<String> names) {
        for (String name : names) {
            if (name.startsWith(PREFIX) && name.matches(PREFIX + "\\d{1,18}-\\d{1,10}")) {
                String[] numbers = name.substring(PREFIX.length()).split("-", 2);
                int epoch = Math.clamp(Long.parseLong(numbers[1]), 0, Integer.MAX_VALUE);
                return Optional.of(new GapSource(Long.parseLong(numbers[0]), epoch));
            }
        }
        return Optional.empty();
    }

    public String fileName() {
        return PREFIX + highWatermark + "-" + leaderEpoch;
    }
}
