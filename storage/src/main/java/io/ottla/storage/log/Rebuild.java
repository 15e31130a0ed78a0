package io.ottla.storage.log;

import java.util.Comparator;
import java.util.List;

/**
 * The progress of a repair that writes all segments from some offset on again, one after the other. The name of an
 * empty file in the log's folder holds it, so the repair goes on after a kill.
 *
 * <pre>
 *   │ done │ taken from the leader │ copied, to read the producers again │
 *          nextOffset              fetchedEndOffset                      the log's end
 * </pre>
 *
 * @param cleanedOffset the lowest {@link CompactionMarks#cleanedOffset} of the logs that the done part was taken from
 */
public record Rebuild(long nextOffset, long fetchedEndOffset, long cleanedOffset) {
    private static final String PREFIX = "rebuild-";

    /** Finds the files among the names in a log's folder, the one with the least progress first. */
    public static List<Rebuild> in(List<String> names) {
        return names.stream()
                .filter(name -> name.startsWith(PREFIX)
                        && name.substring(PREFIX.length()).matches("(0|[1-9]\\d{0,17})(-(0|[1-9]\\d{0,17})){2}"))
                .map(name -> name.split("-", -1))
                .map(words -> new Rebuild(Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3])))
                .sorted(Comparator.comparingLong(Rebuild::nextOffset))
                .toList();
    }

    public String fileName() {
        return PREFIX + nextOffset + "-" + fetchedEndOffset + "-" + cleanedOffset;
    }

    /** True if records remain to be taken from the leader. */
    public boolean fetches() {
        return nextOffset < fetchedEndOffset;
    }

    /** The rest of the work after retention or a truncation. */
    public Rebuild within(long logStartOffset, long logEndOffset) {
        return new Rebuild(
                Math.max(logStartOffset, Math.min(nextOffset, logEndOffset)),
                Math.min(fetchedEndOffset, logEndOffset),
                logStartOffset < logEndOffset ? cleanedOffset : 0);
    }
}
