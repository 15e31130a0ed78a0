package io.ottla.tools.csv;

import io.ottla.broker.text.option.Arguments;
import io.ottla.registry.format.Field;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.tools.encode.Draft;
import io.ottla.tools.registry.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;

/** Turns a row into a record whose value is a JSON object. Each column has the type of its field in the schema. */
final class RowJson {
    /** A field of the key or of the value, with its column. */
    private record Column(int index, String title, Field field) {}

    private final CellJson cells;
    private final List<Column> ofValue = new ArrayList<>();
    private final List<Column> ofKey = new ArrayList<>();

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
        List<String> withJson = options.names(CsvOptions.JSON_COLUMNS);
        withJson.forEach(titles::indexOf);
        Map<String, Field> valueFields = byName(schemas.apply(Part.VALUE));
        for (int index = beginsWithKey ? 1 : 0; index < titles.names().size(); index++) {
            String title = titles.names().get(index);
            if (!title.isEmpty()) {
                ofValue.add(columnOf(index, title, valueFields, withJson.contains(title)));
            }
        }
        List<String> keyTitles = beginsWithKey ? titles.names().subList(0, 1) : options.names(CsvOptions.KEY_COLUMNS);
        List<Field> keySchema = keyTitles.isEmpty() ? List.of() : schemas.apply(Part.KEY);
        Map<String, Field> keyFields = byName(keySchema);
        keyTitles.forEach(
                title -> ofKey.add(columnOf(titles.indexOf(title), title, keyFields, withJson.contains(title))));
        hasPlainKey = keyTitles.size() == 1
                && (keySchema.isEmpty()
                        || (beginsWithKey
                                && !keyFields.containsKey(ParsedSchema.WHOLE)
                                && !keyFields.containsKey(keyTitles.getFirst())));
    }

    private static Map<String, Field> byName(List<Field> fields) {
        Map<String, Field> named = new HashMap<>();
        fields.forEach(field -> named.put(field.alias(), field));
        fields.forEach(field -> named.put(field.name(), field));
        return named;
    }

    private static Column columnOf(int index, String title, Map<String, Field> fields, boolean hasJson) {
        Field field = fields.getOrDefault(title, fields.get(ParsedSchema.WHOLE));
        Field.Absence absence = field == null ? Field.Absence.NULL : field.absence();
        Field.Type type = field == null ? Field.Type.TEXT : field.type();
        return new Column(
                index,
                title,
                new Field(field == null ? title : field.name(), hasJson ? Field.Type.JSON : type, absence));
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
                    .ifPresent(json -> object.add(CellJson.quoted(column.title()) + ":" + json));
        }
        return object.toString();
    }
}
