package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.condition.Search;
import io.ottla.broker.text.condition.Where;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.registry.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Tells which records have the chosen times, offsets and key, meet the condition, and contain the text. */
final class Filter implements Predicate<ConsumerRecord<byte[], byte[]>> {
    private final Selection selection;
    private final Decoder decoder;
    private final Optional<Search> search;
    private final Optional<WantedKey> key;

    /** Has one character for each byte of each text in UTF-8, so that binary records can be searched too. */
    private final List<String> wanted;

    private long searched;

    /** The place of the first key or value that the condition needs, and that is neither text nor decoded. */
    private Optional<String> unreadable = Optional.empty();

    Filter(Arguments options, Selection selection, Decoder decoder) {
        this.selection = selection;
        this.decoder = decoder;
        this.key = WantedKey.of(options, decoder);
        try {
            search = Where.parseAll(options.all(ReadOptions.WHERE)).map(Search::new);
        } catch (IllegalArgumentException wrong) {
            throw new WrongUseException(wrong.getMessage());
        }
        wanted = options.all(ReadOptions.FIND).stream()
                .map(text -> new String(text.getBytes(UTF_8), ISO_8859_1))
                .toList();
    }

    Optional<WantedKey> key() {
        return key;
    }

    boolean isSearch() {
        return key.isPresent()
                || search.isPresent()
                || !wanted.isEmpty()
                || selection.times().hasEnd();
    }

    long searched() {
        return searched;
    }

    /** Tells of fields that may be mistyped. */
    Optional<String> remark() {
        return search.map(Search::missedFields)
                .filter(fields -> !fields.isEmpty())
                .map(fields -> "no record has the fields of the condition (" + String.join(", ", fields)
                        + "); check their names");
    }

    /** Tells why the condition may have judged records wrongly. */
    List<String> flaws() {
        List<String> flaws = new ArrayList<>(search.map(Search::doubts).orElse(List.of()));
        unreadable.ifPresent(
                place -> flaws.add("the condition passes over bytes that are not UTF-8 or not decoded, such" + " as "
                        + place + "; --find searches those too"));
        return flaws;
    }

    @Override
    public boolean test(ConsumerRecord<byte[], byte[]> record) {
        return isChosen(record) && hasContent(record);
    }

    /** Judges the time, the offset and the key. */
    boolean isChosen(ConsumerRecord<byte[], byte[]> record) {
        searched++;
        return selection.times().contains(record.timestamp())
                && selection.offsets().contains(record.offset())
                && (key.isEmpty() || key.get().isIn(record));
    }

    /** Judges the condition and the texts. */
    boolean hasContent(ConsumerRecord<byte[], byte[]> record) {
        return (search.isEmpty() || meets(search.get(), record))
                && (wanted.isEmpty() || wanted.stream().allMatch(text -> hasText(record, text)));
    }

    private boolean meets(Search condition, ConsumerRecord<byte[], byte[]> record) {
        Search.Parts parts = new Search.Parts() {
            @Override
            public Optional<String> text(boolean isKey) {
                Part part = isKey ? Part.KEY : Part.VALUE;
                Optional<String> text = decoder.text(record, part);
                if (unreadable.isEmpty() && (text.isEmpty() || decoder.hasFailedAt(record, part))) {
                    unreadable = Optional.of(Decoded.placeOf(record, part));
                }
                return text;
            }

            @Override
            public boolean isNull(boolean isKey) {
                return (isKey ? record.key() : record.value()) == null;
            }

            @Override
            public List<String> headers(String name) {
                List<String> values = new ArrayList<>();
                for (Header header : record.headers().headers(name)) {
                    values.add(header.value() == null ? null : new String(header.value(), UTF_8));
                }
                return values;
            }
        };
        Optional<String> unreadableBefore = unreadable;
        boolean holds = condition.judge(parts) == Where.Verdict.HOLDS;
        // Another clause may have made up for the unreadable part.
        unreadable = holds ? unreadableBefore : unreadable;
        return holds;
    }

    private boolean hasText(ConsumerRecord<byte[], byte[]> record, String text) {
        for (Header header : record.headers()) {
            if (hasText(header.value(), text)) {
                return true;
            }
        }
        return hasText(decoder.bytes(record, Part.KEY), text) || hasText(decoder.bytes(record, Part.VALUE), text);
    }

    private static boolean hasText(byte[] bytes, String text) {
        return bytes != null && new String(bytes, ISO_8859_1).contains(text);
    }
}
