package io.ottla.broker.console;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A message whose headers name a record that a share group has given up (KIP-1191). Any producer can write such
 * headers. So the record is read and sent with the rights of the console's user, like any other.
 */
record DeadLetter(BatchRecord letter, TopicPartition source, long offset) {
    private static final String HEADER_PREFIX = "__dlq.errors.";
    private static final int HEADER_BYTES_MAX = 249;
    private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]+");
    private static final Pattern PARTITION = Pattern.compile("[0-9]{1,9}");
    private static final Pattern OFFSET = Pattern.compile("[0-9]{1,18}");

    /** Empty unless the headers name one topic, one partition and one offset. */
    static Optional<DeadLetter> in(BatchRecord message) {
        Optional<String> topic = header(message, "topic", TOPIC);
        Optional<Integer> partition = header(message, "partition", PARTITION).map(Integer::valueOf);
        Optional<Long> offset = header(message, "offset", OFFSET).map(Long::valueOf);
        return topic.isPresent() && partition.isPresent() && offset.isPresent()
                ? Optional.of(new DeadLetter(message, new TopicPartition(topic.get(), partition.get()), offset.get()))
                : Optional.empty();
    }

    private static Optional<String> header(BatchRecord message, String name, Pattern form) {
        String key = HEADER_PREFIX + name;
        List<RecordHeader> found = message.headers().stream()
                .filter(header -> header.key().equals(key))
                .toList();
        return Optional.ofNullable(found.size() == 1 ? found.getFirst().value() : null)
                .filter(value -> value.remaining() <= HEADER_BYTES_MAX)
                .map(value -> StandardCharsets.UTF_8.decode(value.duplicate()).toString())
                .filter(form.asMatchPredicate());
    }

    boolean hasCopy() {
        return letter.key() != null || letter.value() != null;
    }

    /** The record's key and value, and those of its headers that the letter has. */
    BatchRecord copy() {
        return new BatchRecord(
                0,
                0,
                letter.key(),
                letter.value(),
                letter.headers().stream()
                        .filter(header -> !header.key().startsWith(HEADER_PREFIX))
                        .toList());
    }

    /** Tells if the letter can be about this record. A topic that was created again has others at the same offsets. */
    boolean isAbout(BatchRecord stored) {
        return hasCopy()
                ? Objects.equals(letter.key(), stored.key()) && Objects.equals(letter.value(), stored.value())
                : stored.timestamp() <= letter.timestamp();
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("topic", source.topic())
                .put("partition", source.partition())
                .put("offset", offset);
    }
}
