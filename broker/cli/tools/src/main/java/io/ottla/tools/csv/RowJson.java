package io.ottla.tools.csv;

import io.ottla.broker.text.option.Arguments;
import io.ottla.registry.format.Field;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.tools.encode.Draft;
import io.ottla.tools.registry.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns a row into a record whose value is a JSON object. Each column has the type of its field in the schema. */
final class RowJson {
    /** A field of the key or of the value, with its column. */
    private record Column(int index, Field field) {}

    private final CellJson cells;
    private final List<Column> ofValue;
    private final List<Column> ofKey;

    /** True if the key is the text of one cell, which is also how {@code ottla read} prints a key with fields. */
    private final boolean hasPlainKey;

    /**
     * @param schemas returns the fields of a part's schema; none without a schema
     * @param beginsWithKey true if the first column is the key, and no part of the value
     */
    RowJson(
            Titles titles,
            Arguments options,
            Function<Part, List<Field>> schemas,
            boolean beginsWithKey,
            CellJson cells) {
        this.cells = cells;
        List<Integer> withJson = options.names(CsvOptions.JSON_COLUMNS).stream()
                .map(titles::indexOf)
                .toList();
        List<Integer> valueIndexes = IntStream.range(
                        beginsWithKey ? 1 : 0, titles.names().size())
                .filter(index -> !titles.names().get(index).isEmpty())
                .boxed()
                .toList();
        List<Integer> keyIndexes = beginsWithKey
                ? List.of(0)
                : options.names(CsvOptions.KEY_COLUMNS).stream()
                        .map(titles::indexOf)
                        .toList();
        List<Field> keySchema = keyIndexes.isEmpty() ? List.of() : schemas.apply(Part.KEY);
        ofValue = columnsOf(valueIndexes, titles, schemas.apply(Part.VALUE), withJson);
        ofKey = columnsOf(keyIndexes, titles, keySchema, withJson);
        hasPlainKey = ofKey.size() == 1
                && (keySchema.isEmpty()
                        || (beginsWithKey
                                && keySchema.stream()
                                        .noneMatch(field -> field.name()
                                                .equals(ofKey.getFirst().field().name()))));
    }

    /** A column without a field is text. The schema decides if it takes such a column. */
    private static List<Column> columnsOf(
            List<Integer> indexes, Titles titles, List<Field> schema, List<Integer> withJson) {
        Map<String, Field> fields = new HashMap<>();
        schema.forEach(field -> fields.put(field.name().toLowerCase(Locale.ROOT), field));
        schema.forEach(field -> fields.put(field.alias(), field));
        schema.forEach(field -> fields.put(field.name(), field));
        List<Column> columns = new ArrayList<>();
        for (int index : indexes) {
            String title = titles.names().get(index);
            Field field = Stream.of(
                            title, title.toLowerCase(Locale.ROOT), indexes.size() == 1 ? ParsedSchema.WHOLE : title)
                    .map(fields::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(new Field(title, Field.Type.TEXT, Field.Absence.NULL));
            columns.add(new Column(
                    index,
                    withJson.contains(index) ? new Field(field.name(), Field.Type.JSON, field.absence()) : field));
        }
        return columns;
    }

    Draft draftOf(List<String> row) {
        return Draft.of(keyOf(row), Draft.Text.of(jsonOf(ofValue, row)));
    }

    private Draft.Content keyOf(List<String> row) {
        if (ofKey.stream().allMatch(column -> row.get(column.index()) == null)) {
            return Draft.Bytes.NULL;
        }
        return Draft.Text.of(hasPlainKey ? row.get(ofKey.getFirst().index()) : jsonOf(ofKey, row));
    }

    private String jsonOf(List<Column> columns, List<String> row) {
        if (columns.size() == 1 && columns.getFirst().field().name().equals(ParsedSchema.WHOLE)) {
            return cells.of(
                            row.get(columns.getFirst().index()),
                            columns.getFirst().field())
                    .orElse("null");
        }
        StringJoiner object = new StringJoiner(",", "{", "}");
        for (Column column : columns) {
            cells.of(row.get(column.index()), column.field())
                    .ifPresent(json -> object.add(CellJson.quoted(column.field().name()) + ":" + json));
        }
        return object.toString();
    }
}
