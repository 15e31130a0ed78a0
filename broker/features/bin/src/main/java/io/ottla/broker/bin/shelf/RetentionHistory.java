package io.ottla.broker.bin.shelf;

import io.ottla.storage.retention.Retention;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * One topic's retention, and the longer one that it has had until recently.
 *
 * @param former equal to {@code present} unless the retention was lowered
 */
record RetentionHistory(Retention present, Retention former, long loweredMs) {

    static RetentionHistory of(Retention present) {
        return new RetentionHistory(present, present, 0);
    }

    /** A lowering is forgotten after {@code memoryMs}. */
    RetentionHistory followedBy(Retention next, long nowMs, long memoryMs) {
        Retention longest = (isLowered(nowMs, memoryMs) ? former : present).orLonger(next);
        if (longest.equals(next)) {
            return of(next);
        }
        return new RetentionHistory(next, longest, present.orLonger(next).equals(next) ? loweredMs : nowMs);
    }

    boolean isLowered(long nowMs, long memoryMs) {
        return !former.equals(present) && nowMs - loweredMs < memoryMs;
    }

    String toLine() {
        return LongStream.of(
                        present.retentionMs(),
                        present.retentionBytes(),
                        former.retentionMs(),
                        former.retentionBytes(),
                        loweredMs)
                .mapToObj(Long::toString)
                .collect(Collectors.joining(" "));
    }

    static RetentionHistory of(List<String> words) {
        long[] numbers = words.stream().mapToLong(Long::parseLong).toArray();
        return new RetentionHistory(
                new Retention(numbers[0], numbers[1]), new Retention(numbers[2], numbers[3]), numbers[4]);
    }
}
