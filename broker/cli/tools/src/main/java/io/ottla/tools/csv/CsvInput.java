package io.ottla.tools.csv;

import io.ottla.broker.text.option.Arguments;
import io.ottla.registry.format.Field;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.encode.Doubts;
import io.ottla.tools.encode.Draft;
import io.ottla.tools.encode.Drafts;
import io.ottla.tools.registry.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The rows of CSV as records. */
public final class CsvInput implements Drafts {
    /** The character that DOS programs put at the end of a text. */
    private static final String END_OF_FILE = "\u001A";

    /** Names with commas or semicolons between them. A blank after a comma is more likely prose. */
    private static final Pattern TITLES =
            Pattern.compile("\"?\\p{L}[\\p{L}\\d_ .-]*+\"?(?:[,;]\"?\\p{L}[\\p{L}\\d_ .-]*+\"?)++");

    private final InputStream in;
    private final Arguments options;
    private final Function<Part, List<Field>> schemas;
    private final boolean beginsWithKey;
    private final Doubts doubts;
    private final Consumer<String> warnings;
    private Optional<String> keyOfAll = Optional.empty();
    private CsvRows rows;

    /**
     * @param schemas returns the fields of a part's schema; none without a schema
     * @param beginsWithKey true if the first column is the key, and no part of the value
     */
    public CsvInput(
            InputStream in,
            Arguments options,
            Function<Part, List<Field>> schemas,
            boolean beginsWithKey,
            Doubts doubts,
            Consumer<String> warnings) {
        this.in = in;
        this.options = options;
        this.schemas = schemas;
        this.beginsWithKey = beginsWithKey;
        this.doubts = doubts;
        this.warnings = warnings;
    }

    /** Tells if the first line may be titles, and the next line has as many cells. It serves only for a hint. */
    public static boolean looksLikeCsv(String firstLine, String following) {
        if (!TITLES.matcher(firstLine.strip()).matches()) {
            return false;
        }
        char separator = firstLine.indexOf(';') < 0 ? ',' : ';';
        return following
                .lines()
                .limit(1)
                .anyMatch(row -> Separator.countIn(row, separator) == Separator.countIn(firstLine, separator));
    }

    /** @param key that of {@code --key}, which all records get. A user who types a title there means that column */
    public CsvInput withKeyOfAll(Optional<String> key) {
        keyOfAll = key;
        return this;
    }

    @Override
    public long lineNumber() {
        return rows.lineNumber();
    }

    @Override
    public long forEach(Consumer<Draft> action) {
        try {
            rows = new CsvRows(in, options);
            Optional<Titles> titles = options.has(CsvOptions.COLUMNS)
                    ? Optional.of(Titles.of(options.names(CsvOptions.COLUMNS)))
                    : rows.next().map(first -> Titles.in(first, doubts));
            return titles.isPresent() ? forEachRow(titles.get(), action) : 0;
        } catch (FailedException refused) {
            throw rows == null
                    ? refused
                    : new FailedException("line " + Math.max(1, lineNumber()) + ": " + refused.getMessage());
        } catch (IOException unreadable) {
            throw new FailedException("cannot read the input: " + unreadable.getMessage());
        }
    }

    private long forEachRow(Titles titles, Consumer<Draft> action) throws IOException {
        keyOfAll.filter(titles::has)
                .ifPresent(key -> doubts.raise("--key gives all records the one key '" + key
                        + "'. To take each key from that column, use --key-columns"));
        CellJson cells = new CellJson(options, rows.separator().equals(Optional.of(';')));
        RowJson json = new RowJson(titles, options, schemas, beginsWithKey, cells);
        long count = 0;
        long skipped = 0;
        for (Optional<List<String>> next = rows.next(); next.isPresent(); next = rows.next()) {
            List<String> row = next.get();
            boolean isFull = row.size() == titles.names().size();
            if (isEmpty(row, isFull) && !(isFull && options.has(CsvOptions.EXACT))) {
                skipped += isFull ? 1 : 0;
                continue;
            }
            titles.check(row, count == 0);
            checkMeaning(row, titles, count == 0);
            action.accept(json.draftOf(row));
            count++;
        }
        if (skipped > 0) {
            warnings.accept("empty rows that are left out: " + skipped + "; --exact stores them as nulls");
        }
        if (count > 0 && !rows.hasLineEnd() && options.operands().size() < 2) {
            warnings.accept(
                    "the last row has no line end. If the program before the pipe has failed, it may be truncated");
        }
        return count;
    }

    private static boolean isEmpty(List<String> row, boolean isFull) {
        return row.stream().allMatch(cell -> cell == null || (!isFull && (cell.isBlank() || cell.equals(END_OF_FILE))));
    }

    private void checkMeaning(List<String> row, Titles titles, boolean isFirst) {
        if (titles.areRepeatedBy(row)) {
            doubts.raise("the row repeats the titles, as in two files that are joined; remove it");
        }
        if (isFirst
                && rows.separator().isEmpty()
                && row.getFirst() != null
                && row.getFirst().matches("(?s).*[;\t|].*")) {
            throw new FailedException("the row seems to have several columns, but the titles have one. If there are"
                    + " lines above the titles, add --skip-lines N, and otherwise --separator ,");
        }
    }
}
