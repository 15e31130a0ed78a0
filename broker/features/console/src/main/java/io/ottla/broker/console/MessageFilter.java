package io.ottla.broker.console;

import io.ottla.broker.console.schema.RecordDecoder;
import io.ottla.broker.letters.DeadLetter;
import io.ottla.broker.text.condition.Search;
import io.ottla.broker.text.condition.Where;
import io.ottla.wire.batch.BatchRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Tells which messages contain a request's text, and meet its condition. Made for one request. */
final class MessageFilter {
    /** The time that the patterns of one request may take. */
    private static final Duration PATTERN_TIME_MAX = Duration.ofSeconds(2);

    private final String topic;
    private final MessageWindow window;
    private final byte[] wanted;
    private final Optional<RecordDecoder> decoder;
    private final Optional<Search> search;
    private long withoutField;

    /** @param decoder empty on a node without a registry */
    MessageFilter(String topic, MessageWindow window, Optional<RecordDecoder> decoder) {
        this.topic = topic;
        this.window = window;
        this.wanted = window.find().getBytes(StandardCharsets.UTF_8);
        this.decoder = decoder;
        this.search = window.where().map(where -> new Search(where, System::nanoTime, PATTERN_TIME_MAX.toNanos()));
    }

    boolean accepts(BatchRecord record) {
        return (search.isEmpty() || meets(search.get(), record)) && hasText(record);
    }

    /** The number of messages that lack a field of the condition, or cannot be decoded. */
    long withoutField() {
        return withoutField;
    }

    /** The number of keys and values that were not decoded, since the time was up. */
    int leftOut() {
        return decoder.isPresent() ? decoder.get().leftOut() : 0;
    }

    /** Tells why the condition may have missed messages that have its fields. */
    List<String> doubts() {
        return search.map(Search::doubts).orElse(List.of());
    }

    private boolean meets(Search condition, BatchRecord record) {
        Where.Verdict verdict = condition.judge(new Search.Parts() {
            @Override
            public Optional<String> text(boolean isKey) {
                return jsonOf(record, isKey);
            }

            @Override
            public boolean isNull(boolean isKey) {
                return (isKey ? record.key() : record.value()) == null;
            }

            @Override
            public List<String> headers(String name) {
                return record.headers().stream()
                        .filter(header -> header.key().equals(name))
                        .map(header -> header.value() == null
                                ? null
                                : StandardCharsets.UTF_8
                                        .decode(header.value().duplicate())
                                        .toString())
                        .toList();
            }
        });
        withoutField += verdict == Where.Verdict.LACKS_FIELD ? 1 : 0;
        return verdict == Where.Verdict.HOLDS;
    }

    /** A part without a schema is taken as it is, since many topics have plain JSON. */
    private Optional<String> jsonOf(BatchRecord record, boolean isKey) {
        ByteBuffer bytes = isKey ? record.key() : record.value();
        if (bytes == null) {
            return Optional.of("null");
        }
        Optional<String> decoded = decoder.isPresent() ? decoder.get().jsonOf(part(record, isKey)) : Optional.empty();
        return decoded.isPresent() ? decoded : Optional.ofNullable(Payload.textOf(bytes, true));
    }

    private boolean hasText(BatchRecord record) {
        return contains(record.key(), wanted)
                || contains(record.value(), wanted)
                || record.headers().stream().anyMatch(header -> contains(header.value(), wanted))
                || (decoder.isPresent() && isInJson(record, decoder.get()));
    }

    private boolean isInJson(BatchRecord record, RecordDecoder json) {
        return json.contains(part(record, true), window.find()) || json.contains(part(record, false), window.find());
    }

    /** A dead letter has the key and the value of another topic's record. */
    RecordDecoder.Part part(BatchRecord record, boolean isKey) {
        String writtenTo = record.headers().isEmpty()
                ? topic
                : new DeadLetter(record)
                        .origin()
                        .map(origin -> origin.source().topic())
                        .orElse(topic);
        return new RecordDecoder.Part(writtenTo, isKey, isKey ? record.key() : record.value(), record.headers());
    }

    /** Tells if {@code bytes} contains {@code wanted}. An empty text is in everything, even in null. */
    static boolean contains(ByteBuffer bytes, byte[] wanted) {
        if (wanted.length == 0) {
            return true;
        }
        if (bytes == null) {
            return false;
        }
        int last = bytes.limit() - wanted.length;
        for (int at = bytes.position(); at <= last; at++) {
            int same = 0;
            while (same < wanted.length && bytes.get(at + same) == wanted[same]) {
                same++;
            }
            if (same == wanted.length) {
                return true;
            }
        }
        return false;
    }
}
