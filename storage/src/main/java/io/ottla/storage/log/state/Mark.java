package io.ottla.storage.log.state;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fact about a log, as numbers in the name of an empty file in its folder, such as {@code gap-source-120-3}. It needs no
 * room, and no fsync, since file systems keep the order of changes to names.
 */
public enum Mark {
    /** The start of a tiered log. After a kill, the checkpoint may have an earlier one, and the bucket would seem to lack records. */
    LOG_START("log-start", 1, false),
    /** The {@code GapSource}. */
    GAP_SOURCE("gap-source", 2, true),
    /** The removed offset of the {@code CompactionMarks}. */
    REMOVED("removed-below", 1, true),
    /** The cleaned offset that a copy has from its sources. The log's own is in the cleaner's checkpoint. */
    CLEANED("cleaned-below", 1, false),
    /** The highest cleaned offset that a repair has taken back. */
    ONCE_CLEANED("once-cleaned-below", 1, true),
    /**
     * The {@code Rebuild}. Kafka would take the half rebuilt log for complete, and lose committed records. But Kafka does not
     * start beside a producer snapshot whose name is no offset, and prints that name.
     */
    REBUILD("rebuild", 4, false, "-let_ottla_finish_before_starting_kafka.snapshot");

    private final String prefix;
    private final int count;
    private final boolean isHighestSafe;
    private final String ending;

    Mark(String word, int count, boolean isHighestSafe) {
        this(word, count, isHighestSafe, "");
    }

    Mark(String word, int count, boolean isHighestSafe, String ending) {
        this.prefix = word + "-";
        this.count = count;
        this.isHighestSafe = isHighestSafe;
        this.ending = ending;
    }

    /** The numbers of each such file, the one that promises least first. A folder that was copied over another has several. */
    List<List<Long>> in(List<String> names) {
        return names.stream()
                .filter(name -> name.startsWith(prefix)
                        && name.substring(prefix.length()).endsWith(ending))
                .map(name -> name.substring(prefix.length(), name.length() - ending.length()))
                .filter(numbers -> (numbers + "-").matches("((0|[1-9]\\d{0,17})-){" + count + "}"))
                .map(numbers -> Stream.of(numbers.split("-")).map(Long::valueOf).toList())
                .sorted(Comparator.comparingLong(numbers -> isHighestSafe ? -numbers.getFirst() : numbers.getFirst()))
                .toList();
    }

    String fileName(List<Long> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining("-", prefix, ending));
    }
}
