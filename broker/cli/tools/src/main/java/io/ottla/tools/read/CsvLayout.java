package io.ottla.tools.read;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonSource;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.terminal.SafeText;
import io.ottla.registry.format.Field;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.csv.CsvOutput;
import io.ottla.tools.csv.Separator;
import io.ottla.tools.decode.ByteText;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.registry.Part;
import io.ottla.tools.scan.Scan;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A row for each record, and a column for each field at the top of the values. Any record may add a column, so all are
 * surveyed before the titles are written. An output that is too large to be held is read twice.
 */
final class CsvLayout implements Layout {
    private static final long HELD_BYTES_MAX = Runtime.getRuntime().maxMemory() / 8;
    private static final int COLUMNS_MAX = 2_000;

    /** The column of a value that is no JSON object. */
    private static final String WHOLE_VALUE = "value";

    private final Decoder decoder;
    private final Screen screen;
    private final Printer printer;
    private final CsvOutput output;
    private final boolean hasKeys;
    private final boolean hasMark;
    private final boolean hasGivenColumns;
    private final boolean follows;
    private final Set<String> columns;
    private final Set<String> missedFields;
    private final Set<String> told = new HashSet<>();

    /** The fields of each schema that implies values, by the schema and its message. */
    private final Map<Map.Entry<Framed.Pointer, Optional<String>>, List<Field>> implying = new HashMap<>();

    private long surveyed;
    private long surveyedBytes;
    private boolean hasTitles;

    CsvLayout(Arguments options, Decoder decoder, Screen screen, Printer printer) {
        this.decoder = decoder;
        this.screen = screen;
        this.printer = printer;
        columns = new LinkedHashSet<>(options.names(ReadOptions.COLUMNS));
        missedFields = new LinkedHashSet<>(columns);
        hasGivenColumns = !columns.isEmpty();
        hasKeys = options.has(ReadOptions.KEYS) || (options.has(ReadOptions.LATEST) && !hasGivenColumns);
        hasMark = options.has(ReadOptions.BOM);
        follows = options.has(ReadOptions.FOLLOW);
        output = new CsvOutput(
                Separator.givenIn(options).orElse(','),
                options.has(ReadOptions.EXACT) ? Optional.empty() : Optional.of(this::tellOfFormula));
    }

    @Override
    public Source survey(Source source, long countMax) {
        if (hasGivenColumns) {
            return source;
        }
        List<ConsumerRecord<byte[], byte[]>> held = new ArrayList<>();
        source.read(record -> {
            if (record.value() != null) {
                addColumns(cellsOf(record).keySet());
            }
            surveyedBytes += Scan.heapBytesOf(record);
            if (surveyedBytes <= HELD_BYTES_MAX) {
                held.add(record);
            } else {
                held.clear();
            }
            return ++surveyed < countMax ? Scan.Next.RECORD : Scan.Next.STOP;
        });
        return surveyedBytes > HELD_BYTES_MAX
                ? source
                : visitor -> held.stream().allMatch(record -> visitor.visit(record) != Scan.Next.STOP);
    }

    private void addColumns(Set<String> names) {
        columns.addAll(names);
        if (columns.size() > COLUMNS_MAX) {
            throw new FailedException("the values have more than " + COLUMNS_MAX + " fields; choose some by --columns");
        }
    }

    @Override
    public void write(ConsumerRecord<byte[], byte[]> record, ByteText out) {
        if (record.value() == null) {
            tellOfFlaw(
                    record,
                    Part.VALUE,
                    "is a tombstone, which gets no row; --latest applies tombstones, and"
                            + " --where 'value != null' skips them");
            return;
        }
        Map<String, String> cells = cellsOf(record);
        if (!hasTitles && !hasGivenColumns) {
            addColumns(cells.keySet());
        }
        writeTitles(out);
        if (hasGivenColumns) {
            addInOtherCase(cells);
            missedFields.removeIf(cells::containsKey);
        } else if (!columns.containsAll(cells.keySet())) {
            tellOfFlaw(record, Part.VALUE, "has a new field, which gets no column; name the columns by --columns");
        }
        List<String> row = new ArrayList<>();
        if (hasKeys) {
            row.add(record.key() == null ? null : wholeOf(record, Part.KEY));
        }
        columns.forEach(column -> row.add(cells.get(column)));
        add(row, out);
    }

    /** As in {@code ottla write}, the case of a name counts only where it tells two fields or two columns apart. */
    private void addInOtherCase(Map<String, String> cells) {
        for (String column : columns) {
            if (!cells.containsKey(column)) {
                List<String> fields =
                        cells.keySet().stream().filter(column::equalsIgnoreCase).toList();
                if (fields.size() == 1 && !columns.contains(fields.getFirst())) {
                    cells.put(column, cells.get(fields.getFirst()));
                }
            }
        }
    }

    /** The first record that arrives later may still give the columns. */
    @Override
    public void end(ByteText out) {
        if (!columns.isEmpty() || (hasKeys && !follows)) {
            writeTitles(out);
        }
    }

    @Override
    public Set<String> missedFields() {
        return missedFields;
    }

    private void writeTitles(ByteText out) {
        if (!hasTitles) {
            hasTitles = true;
            List<String> titles = new ArrayList<>(columns);
            if (hasKeys) {
                titles.addFirst(columns.contains("key") ? "record_key" : "key");
            }
            out.add(hasMark ? "\uFEFF" : "");
            add(titles, out);
        }
    }

    private void add(List<String> row, ByteText out) {
        String text = output.row(row);
        out.add(screen.isPresent() ? SafeText.escaped(text) : text);
    }

    /** Returns the cells by their titles. A cell may be null. */
    private Map<String, String> cellsOf(ConsumerRecord<byte[], byte[]> record) {
        Map<String, String> cells = new LinkedHashMap<>();
        Optional<Map<String, String>> members = decoder.text(record, Part.VALUE).flatMap(CsvLayout::membersOf);
        if (members.isEmpty()) {
            cells.put(WHOLE_VALUE, wholeOf(record, Part.VALUE));
            return cells;
        }
        for (Field field : implyingFieldsOf(record)) {
            cells.put(field.name(), field.implied().map(CsvLayout::cellOf).orElse(null));
        }
        members.get().forEach((name, json) -> cells.put(name, cellOf(json)));
        return cells;
    }

    private List<Field> implyingFieldsOf(ConsumerRecord<byte[], byte[]> record) {
        return decoder.decoded(record, Part.VALUE)
                .map(value -> implying.computeIfAbsent(Map.entry(value.pointer(), value.message()), _ -> {
                    List<Field> fields =
                            decoder.schemaOf(record, Part.VALUE, value).fields(value.message());
                    return fields.stream().anyMatch(field -> field.implied().isPresent()) ? fields : List.of();
                }))
                .orElse(List.of());
    }

    private String wholeOf(ConsumerRecord<byte[], byte[]> record, Part part) {
        Optional<Decoded> decoded = decoder.decoded(record, part);
        if (decoded.isPresent()) {
            return cellOf(decoded.get().json());
        }
        return decoder.text(record, part).filter(text -> text.indexOf(0) < 0).orElseGet(() -> {
            tellOfFlaw(record, part, "is binary, and so is printed in Base64; --json keeps each record as it is");
            return Base64.getEncoder().encodeToString(part.of(record));
        });
    }

    private static Optional<Map<String, String>> membersOf(String text) {
        try {
            return text.stripLeading().startsWith("{") ? Optional.of(JsonSource.members(text)) : Optional.empty();
        } catch (Json.InvalidJsonException plainText) {
            return Optional.empty();
        }
    }

    /** A string loses its quotes. All other JSON stays as it is written. */
    private static String cellOf(String json) {
        try {
            return json.startsWith("\"") || json.equals("null") ? (String) Json.value(json) : json;
        } catch (Json.InvalidJsonException halfOfPair) {
            return json;
        }
    }

    private void tellOfFormula() {
        String change =
                "text that a spreadsheet would take for a formula gets an apostrophe; --exact leaves it as it is";
        if (told.add(change)) {
            if (!printer.writeCommand().isEmpty()) {
                throw new FailedException(change + ", as 'ottla write' needs it");
            }
            printer.warn(change);
        }
    }

    private void tellOfFlaw(ConsumerRecord<byte[], byte[]> record, Part part, String flaw) {
        if (told.add(flaw)) {
            printer.warnOfFlaw(Decoded.placeOf(record, part) + " " + flaw);
        }
    }
}
