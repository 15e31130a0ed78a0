package io.ottla.tools.encode;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.FailedException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Tells what a piece of the input stands for.
 *
 * @param keySeparator present if each line begins with a key, as with {@code parse.key} of Kafka's reader
 * @param nullMarker stands for a missing key or value, as in that reader
 */
record InputForm(Shape shape, Optional<String> keySeparator, Optional<String> nullMarker) implements Input.Form {
    enum Shape {
        VALUES,
        RECORDS,
        /** A record if it has all fields that {@code consume --decode} prints, and else a value. */
        EITHER
    }

    static InputForm of(Arguments options, Map<?, ?> ofReader) {
        Function<String, Optional<String>> property = name -> Optional.ofNullable((String) ofReader.get(name));
        Predicate<String> isOn =
                name -> Boolean.parseBoolean(property.apply(name).orElse("").strip());
        Shape shape = options.matching(AddedOptions.INPUT, "values|records", "'values' or 'records'")
                .map(name -> Shape.valueOf(name.toUpperCase(Locale.ROOT)))
                .orElse(Shape.EITHER);
        for (String name : List.of("parse.headers", "ignore.error")) {
            if (isOn.test(name)) {
                throw new WrongUseException("--encode does not take " + name
                        + "; with --input records, each record may have a key and headers");
            }
        }
        boolean hasKeys = isOn.test("parse.key");
        if (hasKeys && shape == Shape.RECORDS) {
            throw new WrongUseException("--input records has the keys in its JSON; leave out parse.key");
        }
        return new InputForm(
                shape,
                hasKeys ? Optional.of(property.apply("key.separator").orElse("\t")) : Optional.empty(),
                property.apply("null.marker"));
    }

    @Override
    public boolean spansLines(String firstLine) {
        return keySeparator.isEmpty();
    }

    @Override
    public Optional<Draft> draftOf(String text) {
        return Optional.of(parse(text));
    }

    private Draft parse(String text) {
        if (keySeparator.isPresent()) {
            int end = text.indexOf(keySeparator.get());
            if (end < 0) {
                throw new FailedException("it lacks the key's separator " + CompactJson.of(keySeparator.get()));
            }
            return Draft.of(
                    typed(text.substring(0, end)),
                    typed(text.substring(end + keySeparator.get().length())));
        }
        Optional<RecordJson> record = switch (shape) {
            case VALUES -> Optional.empty();
            case EITHER -> RecordJson.of(text).filter(RecordJson::isPrinted);
            case RECORDS -> Optional.of(RecordJson.required(text));
        };
        return record.map(RecordJson::draft).orElseGet(() -> Draft.of(Draft.Bytes.NULL, typed(text)));
    }

    /** Returns the end of the message about a text that does not fit its schema; empty unless its form may be the cause. */
    static String adviceFor(Draft.Text misfit) {
        boolean isInRecord = !misfit.plain().equals(Optional.of(misfit.json()));
        String json = misfit.json().strip();
        if (isInRecord) {
            return "";
        }
        if (RecordJson.of(json).filter(RecordJson::hasFormOfRecord).isPresent()) {
            return "; if this is a whole record, add --input records";
        }
        if (json.startsWith("[")) {
            return "; if this is a list of records, pass it through jq '.[]'";
        }
        return json.matches("(?!(?:true|false|null)$)\\p{L}.*") ? "; in JSON, a text needs double quotes" : "";
    }

    private Draft.Content typed(String text) {
        return nullMarker.equals(Optional.of(text)) ? Draft.Bytes.NULL : Draft.Text.of(text);
    }
}
