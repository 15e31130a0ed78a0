package io.ottla.broker.letters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** A record of a dead-letter topic, and what its headers claim. Any producer can write such headers. */
public final class DeadLetter {
    /** A decoded header takes fifty times its least size, so a record with more headers is not looked into. */
    static final int HEADERS_MAX = 1_000;

    /** The header in which applications without a library keep their error, as in the manual's example. */
    private static final String PLAIN_ERROR = "error";

    private static final int TEXT_BYTES_MAX = 4_096;
    private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]{1,249}");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    private final BatchRecord record;
    private final List<RecordHeader> headers;
    private final Optional<LetterFormat> format;
    private final Optional<Origin> origin;

    /** The place of the record that has failed. */
    public record Origin(TopicPartition source, long offset) {
        public JsonObject toJson() {
            return new JsonObject()
                    .put("topic", source.topic())
                    .put("partition", source.partition())
                    .put("offset", offset);
        }
    }

    /**
     * @param error the same for all letters with one cause, such as the class of an exception
     * @param message may differ from letter to letter
     */
    record Failure(String error, String message) {}

    public DeadLetter(BatchRecord record) {
        this.record = record;
        this.headers = record.headers().size() > HEADERS_MAX ? List.of() : List.copyOf(record.headers());
        this.format = lastFormatIn(headers);
        this.origin = format.flatMap(known -> originAt(known.names().place()));
    }

    /** A consumer of dead letters may fail too, and then adds its headers after those of the first. */
    private static Optional<LetterFormat> lastFormatIn(List<RecordHeader> headers) {
        for (RecordHeader header : headers.reversed()) {
            if (header.key().endsWith("topic")) {
                for (LetterFormat format : LetterFormat.values()) {
                    if (header.key().equals(format.names().place().prefix() + "topic")) {
                        return Optional.of(format);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Origin> originAt(LetterFormat.Place place) {
        Optional<String> topic = partOf(place, "topic").map(DeadLetter::textOf).filter(TOPIC.asMatchPredicate());
        Optional<Long> partition = numberOf(place, "partition", Integer.BYTES).filter(it -> it <= Integer.MAX_VALUE);
        Optional<Long> offset = numberOf(place, "offset", Long.BYTES);
        return topic.isPresent() && partition.isPresent() && offset.isPresent()
                ? Optional.of(new Origin(
                        new TopicPartition(topic.get(), partition.get().intValue()), offset.get()))
                : Optional.empty();
    }

    private Optional<Long> numberOf(LetterFormat.Place place, String part, int binaryBytes) {
        Optional<ByteBuffer> value = partOf(place, part);
        return switch (place.numbers()) {
            case TEXT ->
                value.map(DeadLetter::textOf).filter(NUMBER.asMatchPredicate()).map(Long::valueOf);
            case BINARY ->
                value.filter(bytes -> bytes.remaining() == binaryBytes)
                        .map(bytes -> binaryBytes == Long.BYTES
                                ? bytes.getLong(bytes.position())
                                : bytes.getInt(bytes.position()))
                        .filter(number -> number >= 0);
        };
    }

    private Optional<ByteBuffer> partOf(LetterFormat.Place place, String part) {
        List<ByteBuffer> values = valuesOf(place.prefix() + part);
        if (values.isEmpty()) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (place.repeats()) {
                    case FIRST -> values.getFirst();
                    case LAST -> values.getLast();
                    case INVALID -> values.size() == 1 ? values.getFirst() : null;
                });
    }

    /** A value may be null. */
    List<ByteBuffer> valuesOf(String name) {
        return headers.stream()
                .filter(header -> header.key().equals(name))
                .map(RecordHeader::value)
                .toList();
    }

    /** The text of the first of these headers that has one. Of several with one name, the last counts. */
    private String firstText(List<String> names) {
        return names.stream()
                .flatMap(name -> valuesOf(name).reversed().stream())
                .filter(Objects::nonNull)
                .findFirst()
                .map(DeadLetter::textOf)
                .orElse("");
    }

    private static String textOf(ByteBuffer bytes) {
        return UTF_8.decode(bytes.slice(bytes.position(), Math.min(bytes.remaining(), TEXT_BYTES_MAX)))
                .toString();
    }

    BatchRecord record() {
        return record;
    }

    /** Empty unless the headers name a topic, a partition and an offset. */
    public Optional<Origin> origin() {
        return origin;
    }

    /** The topic in which the record has failed; empty text if that is unknown. */
    String source() {
        return origin.map(it -> it.source().topic()).orElse("");
    }

    /** The group or the connector that has failed; empty text if that is unknown. */
    String group() {
        return format.map(known -> firstText(List.of(known.names().group()))).orElse("");
    }

    Failure failure() {
        if (format.isPresent()) {
            LetterFormat.Names names = format.get().names();
            return new Failure(firstText(names.errors()), firstText(names.messages()));
        }
        String[] parts = firstText(List.of(PLAIN_ERROR)).split(": ", 2);
        return new Failure(parts[0], parts.length == 2 ? parts[1] : "");
    }

    /** False for a share group's letter that only points to its record. */
    public boolean hasCopy() {
        return !isOfShareGroup() || record.key() != null || record.value() != null;
    }

    /** Kafka's share groups copy the key and the value of a record, but not its headers. */
    boolean mayLackHeaders() {
        return isOfShareGroup() && copy().headers().isEmpty();
    }

    private boolean isOfShareGroup() {
        return format.equals(Optional.of(LetterFormat.SHARE_GROUP));
    }

    /** The letter without the headers that its writer has added. */
    public BatchRecord copy() {
        List<RecordHeader> own = format.map(known -> headers.stream()
                        .filter(header -> !known.hasAdded(header.key()))
                        .toList())
                .orElse(record.headers());
        return new BatchRecord(0, 0, record.key(), record.value(), own);
    }

    /** Tells if the letter can be about this record. A topic that was created again has others at the same offsets. */
    public boolean isAbout(BatchRecord stored) {
        return hasCopy()
                ? Objects.equals(record.key(), stored.key()) && Objects.equals(record.value(), stored.value())
                : stored.timestamp() <= record.timestamp();
    }
}
