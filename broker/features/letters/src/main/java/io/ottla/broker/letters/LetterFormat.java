package io.ottla.broker.letters;

import java.util.List;

/** The headers that a writer of dead letters adds to a failed record. */
enum LetterFormat {
    /** KIP-1191. */
    SHARE_GROUP(
            new Place("__dlq.errors.", Numbers.TEXT, Repeats.INVALID),
            "__dlq.errors.group",
            List.of("__dlq.errors.message"),
            List.of(),
            List.of("__dlq.errors.")),
    /** A sink connector with {@code errors.deadletterqueue.context.headers.enable} (KIP-298). */
    CONNECT(
            new Place("__connect.errors.", Numbers.TEXT, Repeats.LAST),
            "__connect.errors.connector.name",
            List.of("__connect.errors.exception.class.name"),
            List.of("__connect.errors.exception.message"),
            List.of("__connect.errors.")),
    /** Spring Kafka's {@code DeadLetterPublishingRecoverer}. */
    SPRING(
            new Place("kafka_dlt-original-", Numbers.BINARY, Repeats.LAST),
            Spring.GROUP,
            List.of("kafka_dlt-exception-cause-fqcn", "kafka_dlt-exception-fqcn", "kafka_dlt-key-exception-fqcn"),
            List.of("kafka_dlt-exception-message", "kafka_dlt-key-exception-message"),
            Spring.PREFIXES),
    /** Spring Kafka's {@code @RetryableTopic}. The first place is in the main topic, and later ones in retry topics. */
    SPRING_RETRY(
            new Place("kafka_original-", Numbers.BINARY, Repeats.FIRST),
            Spring.GROUP,
            List.of("kafka_exception-cause-fqcn", "kafka_exception-fqcn", "kafka_key-exception-fqcn"),
            List.of("kafka_exception-message", "kafka_key-exception-message"),
            Spring.PREFIXES);

    enum Numbers {
        TEXT,
        /** Big-endian, with 4 bytes for a partition and 8 for an offset. */
        BINARY
    }

    /** The header that counts if a letter has several with one name. */
    enum Repeats {
        FIRST,
        LAST,
        INVALID
    }

    /** The headers that name the failed record. The prefix is followed by "topic", "partition" or "offset". */
    record Place(String prefix, Numbers numbers, Repeats repeats) {}

    private static final class Spring {
        static final String GROUP = "kafka_dlt-original-consumer-group";

        /** With the old count of attempts, a replayed record would get no retries. */
        static final List<String> PREFIXES = List.of(
                "kafka_dlt-",
                "kafka_original-",
                "kafka_exception-",
                "kafka_key-exception-",
                "kafka_deliveryAttempt",
                "retry_topic-",
                "springDeserializerException");
    }

    /** @param errors the first of these headers that a letter has counts, as with {@code messages} */
    record Names(Place place, String group, List<String> errors, List<String> messages, List<String> prefixes) {}

    @SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
    private final Names names;

    LetterFormat(Place place, String group, List<String> errors, List<String> messages, List<String> prefixes) {
        this.names = new Names(place, group, errors, messages, prefixes);
    }

    Names names() {
        return names;
    }

    boolean hasAdded(String header) {
        return names.prefixes().stream().anyMatch(header::startsWith);
    }
}
