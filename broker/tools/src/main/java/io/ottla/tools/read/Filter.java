package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.condition.Where;
import io.ottla.tools.command.Options;
import io.ottla.tools.command.WrongUseException;
import io.ottla.tools.registry.Part;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Tells which records have the chosen times and offsets, meet the condition, and contain the text. */
final class Filter implements Predicate<ConsumerRecord<byte[], byte[]>> {
    private final Selection selection;
    private final Decoder decoder;
    private final Optional<Where> where;

    /** Has one character for each byte of the text in UTF-8, so that binary records can be searched too. */
    private final Optional<String> wanted;

    private long searched;
    private long withoutField;

    Filter(Options options, Selection selection, Decoder decoder) {
        this.selection = selection;
        this.decoder = decoder;
        try {
            where = Where.parse(String.join(" and ", options.all("--where")));
        } catch (IllegalArgumentException unreadable) {
            throw new WrongUseException(unreadable.getMessage());
        }
        wanted = options.value("--find").map(text -> new String(text.getBytes(UTF_8), ISO_8859_1));
    }

    boolean isSearch() {
        return where.isPresent() || wanted.isPresent();
    }

    long searched() {
        return searched;
    }

    /** True if records were searched, and none had the condition's fields. A name may be misspelt. */
    boolean hasMissedFields() {
        return searched > 0 && withoutField == searched;
    }

    @Override
    public boolean test(ConsumerRecord<byte[], byte[]> record) {
        if (!selection.times().contains(record.timestamp())
                || !selection.offsets().contains(record.offset())) {
            return false;
        }
        searched++;
        return (where.isEmpty() || meets(where.get(), record)) && (wanted.isEmpty() || hasText(record));
    }

    private boolean meets(Where condition, ConsumerRecord<byte[], byte[]> record) {
        Where.Verdict verdict = condition.judge(
                condition.reads(true) ? decoder.text(record, Part.KEY) : Optional.empty(),
                condition.reads(false) ? decoder.text(record, Part.VALUE) : Optional.empty());
        withoutField += verdict == Where.Verdict.LACKS_FIELD ? 1 : 0;
        return verdict == Where.Verdict.HOLDS;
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
