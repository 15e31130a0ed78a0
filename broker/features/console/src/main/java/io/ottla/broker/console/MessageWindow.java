package io.ottla.broker.console;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.text.condition.Where;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The messages that a request to the console asks for. All are in one topic. Immutable.
 *
 * @param partition the only partition to read; empty for all
 * @param offset the offset of the first message
 * @param timeMs the time of the first message
 * @param before the offset after the last wanted message, by partition; empty unless older messages are wanted
 * @param after the offset of the first wanted message, by partition; empty unless newer messages are wanted
 * @param limit the most messages to return
 * @param find the text that a message must contain; empty for any
 * @param where the condition that a message must meet
 * @param valueBytesMax the most bytes of a value to return
 */
record MessageWindow(
        OptionalInt partition,
        OptionalLong offset,
        OptionalLong timeMs,
        Map<Integer, Long> before,
        Map<Integer, Long> after,
        int limit,
        String find,
        Optional<Where> where,
        int valueBytesMax) {

    private static final int LIMIT = 50;
    private static final int LIMIT_MAX = 200;
    private static final int VALUE_BYTES = 2_048;
    private static final int VALUE_BYTES_MAX = 1 << 20;

    /** The number of messages that a request with {@code find} or {@code where} searches in each partition. */
    private static final int SEARCHED = 2_000;

    static MessageWindow of(Query query) throws Refusal {
        OptionalLong partition = query.number("partition");
        int limit = Math.max(1, query.number("limit", LIMIT, LIMIT_MAX));
        int valueBytes = query.number("bytes", VALUE_BYTES, VALUE_BYTES_MAX);
        return new MessageWindow(
                partition.isPresent()
                        ? OptionalInt.of((int) Math.min(Integer.MAX_VALUE, partition.getAsLong()))
                        : OptionalInt.empty(),
                query.number("offset"),
                query.number("time"),
                places(query, "before"),
                places(query, "after"),
                limit,
                query.text("find"),
                where(query),
                // Only a request for a single message gets long values.
                limit == 1 ? valueBytes : Math.min(valueBytes, VALUE_BYTES));
    }

    private static Optional<Where> where(Query query) throws Refusal {
        try {
            return Where.parse(query.text("where"));
        } catch (IllegalArgumentException unreadable) {
            throw Refusal.wrong(unreadable.getMessage());
        }
    }

    private static Map<Integer, Long> places(Query query, String name) throws Refusal {
        Map<Integer, Long> places = new HashMap<>();
        for (String place : query.texts(name)) {
            String[] parts = place.split(":", -1);
            try {
                places.put(Integer.valueOf(parts[0]), Long.valueOf(parts[1]));
            } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
                throw Refusal.wrong("\"" + name + "\" must be a partition and an offset, such as 0:1200");
            }
        }
        return places;
    }

    /** True unless another partition is the only one to read. */
    boolean includes(int index) {
        return partition.orElse(index) == index;
    }

    /**
     * Returns the offset at which a partition is read from, or read back from. {@code before} and {@code after} leave
     * out the partitions that have no more messages in their direction.
     *
     * @param atTime the first offset at the wanted time; negative if all messages are older, or no time is wanted
     */
    long edgeOf(int index, long start, long end, long atTime) {
        long edge;
        if (!after.isEmpty()) {
            edge = after.getOrDefault(index, end);
        } else if (timeMs.isPresent()) {
            edge = atTime < 0 ? end : atTime;
        } else if (offset.isPresent()) {
            edge = offset.getAsLong();
        } else {
            edge = before.isEmpty() ? end : before.getOrDefault(index, start);
        }
        return Math.max(start, Math.min(edge, end));
    }

    /** True if a single message is wanted, which is then shown with long values. */
    boolean isSingle() {
        return limit == 1;
    }

    /**
     * True if the request gives the offset or the time of the first message. False if it asks for the newest messages,
     * or for the last ones before an offset.
     */
    boolean isForward() {
        return offset.isPresent() || timeMs.isPresent() || !after.isEmpty();
    }

    /** The most messages to read in each partition. */
    int span() {
        return find.isEmpty() && where.isEmpty() ? limit : SEARCHED;
    }
}
