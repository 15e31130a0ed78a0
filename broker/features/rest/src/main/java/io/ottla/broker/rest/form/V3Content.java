package io.ottla.broker.rest.form;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** The field {@code key} or {@code value} of a record in v3. */
final class V3Content {
    private static final Set<String> STRATEGIES_BY_RECORD = Set.of("RECORD_NAME", "TOPIC_RECORD_NAME");

    private Optional<Format> format = Optional.empty();
    private Optional<String> subject = Optional.empty();
    private boolean isNamedByRecord;
    private OptionalInt id = OptionalInt.empty();
    private OptionalInt version = OptionalInt.empty();
    private Optional<String> text = Optional.empty();
    private Datum data = Datum.NULL;

    V3Content(JsonInput in, String part) {
        in.fields("\"" + part + "\"", name -> {
            switch (name) {
                case "type" ->
                    format = Optional.of(Format.named(in.text())
                            .orElseThrow(() -> in.mistake("\"type\" must be one of " + List.of(Format.values()))));
                case "data" -> data = in.datum();
                case "subject" -> subject = Optional.of(in.text());
                case "subject_name_strategy" -> isNamedByRecord = isByRecord(in);
                case "schema_id" -> id = OptionalInt.of(in.number());
                case "schema_version" -> version = OptionalInt.of(in.number());
                case "schema" -> text = Optional.of(in.text());
                default ->
                    throw in.unknownField(
                            "type, data, subject, subject_name_strategy, schema_id, schema_version and schema");
            }
        });
    }

    private static boolean isByRecord(JsonInput in) {
        String strategy = in.text();
        if (!strategy.equals("TOPIC_NAME") && !STRATEGIES_BY_RECORD.contains(strategy)) {
            throw in.mistake("\"subject_name_strategy\" must be TOPIC_NAME, RECORD_NAME or TOPIC_RECORD_NAME");
        }
        return STRATEGIES_BY_RECORD.contains(strategy);
    }

    Encoding.Encoded encode(Encoding encoding, boolean isKey) throws InterruptedException {
        var wish = new SchemaWish(format, subject, isNamedByRecord, id, version, text);
        if (wish.namesSchema() && !wish.needsSchema()) {
            throw new Problem(Problem.MALFORMED, "The type " + format.orElseThrow() + " has no schema");
        }
        if (id.stream().count() + version.stream().count() + text.stream().count() > 1) {
            throw new Problem(Problem.MALFORMED, "Give only one of \"schema\", \"schema_id\" and \"schema_version\"");
        }
        return encoding.encode(data, wish, isKey);
    }
}
