package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.condition.Search;
import io.ottla.condition.Where;
import io.ottla.tools.command.Options;
import io.ottla.tools.command.WrongUseException;
import io.ottla.tools.registry.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Tells which records have the chosen times and offsets, meet the condition, and contain the text. */
final class Filter implements Predicate<ConsumerRecord<byte[], byte[]>> {
    private final Selection selection;
    private final Decoder decoder;
    private final Optional<Search> search;

    /** Has one character for each byte of the text in UTF-8, so that binary records can be searched too. */
    private final Optional<String> wanted;

    private long searched;

    Filter(Options options, Selection selection, Decoder decoder) {
        this.selection = selection;
        this.decoder = decoder;
        try {
            search = Where.parseAll(options.all("--where")).map(Search::new);
        } catch (IllegalArgumentException unreadable) {
            throw new WrongUseException(unreadable.getMessage());
        }
        wanted = options.value("--find").map(text -> new String(text.getBytes(UTF_8), ISO_8859_1));
    }

    boolean isSearch() {
        return search.isPresent() || wanted.isPresent();
    }

    long searched() {
        return searched;
    }

    /** Tells what seems to be mistyped in the condition. */
    List<String> remarks() {
        List<String> remarks = new ArrayList<>(search.map(Search::doubts).orElse(List.of()));
        search.map(Search::missedFields)
                .filter(fields -> !fields.isEmpty())
                .ifPresent(fields -> remarks.add("no record has the fields of the condition ("
                        + String.join(", ", fields) + "); check their names"));
        return remarks;
    }

    @Override
    public boolean test(ConsumerRecord<byte[], byte[]> record) {
        if (!selection.times().contains(record.timestamp())
                || !selection.offsets().contains(record.offset())) {
            return false;
        }
        searched++;
        return (search.isEmpty() || meets(search.get(), record)) && (wanted.isEmpty() || hasText(record));
    }

    private boolean meets(Search condition, ConsumerRecord<byte[], byte[]> record) {
        Search.Parts parts = new Search.Parts() {
            @Override
            public Optional<String> text(boolean isKey) {
                return decoder.text(record, isKey ? Part.KEY : Part.VALUE);
            }

            @Override
            public List<String> headers(String name) {
                List<String> values = new ArrayList<>();
                for (Header header : record.headers().headers(name)) {
                    values.add(header.value() == null ? "null" : new String(header.value(), UTF_8));
                }
                return values;
            }
        };
        return condition.judge(parts) == Where.Verdict.HOLDS;
    }

    private boolean hasText(ConsumerRecord<byte[], byte[]> record) {
        for (Header header : record.headers()) {
            if (hasText(header.value())) {
                return true;
            }
        }
        return hasText(decoder.bytes(record, Part.KEY)) || hasText(decoder.bytes(record, Part.VALUE));
    }

    private boolean hasText(byte[] bytes) {
        return bytes != null && new String(bytes, ISO_8859_1).contains(wanted.orElseThrow());
    }
}
