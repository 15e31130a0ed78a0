package io.ottla.tools.csv;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonSource;
import io.ottla.broker.text.option.Arguments;
import io.ottla.registry.format.Field;
import io.ottla.tools.command.FailedException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.core.io.JsonStringEncoder;

/** Turns a cell into the JSON of its field's type. Numbers keep their digits. */
final class CellJson {
    private static final Pattern JSON_NUMBER = Pattern.compile("-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][+-]?\\d++)?");
    private static final Pattern WITH_TWO_MEANINGS = Pattern.compile("[+-]?[1-9]\\d{0,2}[.,]\\d{3}");
    private static final Pattern WITH_POINT = numberWith('.', ',');
    private static final Pattern WITH_COMMA = numberWith(',', '.');
    private static final Set<String> TRUE = Set.of("true", "t", "1", "yes");
    private static final Set<String> FALSE = Set.of("false", "f", "0", "no");
    private static final int SHOWN_LENGTH_MAX = 60;

    private final Optional<String> decimalMark;
    private final boolean hasSemicolons;
    private final boolean isExact;

    /** @param hasSemicolons a spreadsheet saves those where the comma is the decimal mark */
    CellJson(Arguments options, boolean hasSemicolons) {
        this.decimalMark = options.matching(CsvOptions.DECIMAL_MARK, "[.,]", "'.' or ','");
        this.hasSemicolons = hasSemicolons;
        this.isExact = options.has(CsvOptions.EXACT);
    }

    private static Pattern numberWith(char mark, char groupMark) {
        return Pattern.compile("[+-]?(?=[%1$c]?\\d)([1-9]\\d{0,2}([%2$c]\\d{3})++|\\d*+)([%1$c]\\d++)?([eE][+-]?\\d++)?"
                .formatted(mark, groupMark));
    }

    /** Empty if the field is to be left out. A null that the field cannot have is left to the schema's refusal. */
    Optional<String> of(String cell, Field field) {
        if (cell == null || (field.type() != Field.Type.TEXT && cell.isBlank())) {
            return switch (isExact ? Field.Absence.NULL : field.absence()) {
                case NULL -> Optional.of("null");
                case LEFT_OUT -> Optional.empty();
                case IMPOSSIBLE -> Optional.of(field.type() == Field.Type.TEXT ? "\"\"" : "null");
            };
        }
        String plain = cell.strip();
        return Optional.of(
                switch (field.type()) {
                    case TEXT -> quoted(cell);
                    case BOOLEAN -> truthOf(plain).orElseThrow(() -> refusal(field, cell, "is neither true nor false"));
                    case INTEGER, NUMBER -> numberOf(plain, field).orElseGet(() -> quoted(plain));
                    case JSON ->
                        numberOf(plain, field)
                                .or(() -> jsonOf(plain))
                                .or(() -> truthOf(plain))
                                .orElseThrow(() -> refusal(field, cell, "is no number, no boolean and no other JSON"));
                });
    }

    static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        JsonStringEncoder.getInstance().quoteAsString(text, json);
        return json.append('"').toString();
    }

    private static Optional<String> truthOf(String cell) {
        String word = cell.toLowerCase(Locale.ROOT);
        return TRUE.contains(word) || FALSE.contains(word)
                ? Optional.of(String.valueOf(TRUE.contains(word)))
                : Optional.empty();
    }

    private Optional<String> numberOf(String cell, Field field) {
        if (decimalMark.isEmpty()
                && WITH_TWO_MEANINGS.matcher(cell).matches()
                && (hasSemicolons || cell.contains(","))) {
            throw refusal(field, cell, "has two meanings; add --decimal-mark . or --decimal-mark ,");
        }
        boolean hasPoint = decimalMark
                .map("."::equals)
                .orElseGet(() -> WITH_POINT.matcher(cell).matches());
        if (!(hasPoint ? WITH_POINT : WITH_COMMA).matcher(cell).matches()) {
            if (decimalMark.isPresent() && JSON_NUMBER.matcher(cell).matches()) {
                throw refusal(field, cell, "does not fit --decimal-mark");
            }
            return Optional.empty();
        }
        String number = hasPoint ? cell.replace(",", "") : cell.replace(".", "").replace(',', '.');
        if (field.type() == Field.Type.INTEGER && number.contains("E+")) {
            throw refusal(field, cell, "may have lost digits in a spreadsheet; format the column as text there");
        }
        // JSON has no plus sign, no needless zeros, and a digit before the point.
        String digits = number.replaceFirst("^[+-]?0*", "");
        return Optional.of((number.startsWith("-") ? "-" : "") + (digits.matches("\\d.*") ? digits : "0" + digits));
    }

    private static Optional<String> jsonOf(String cell) {
        try {
            return JsonSource.members("{\"cell\":" + cell + "}").size() == 1
                    ? Optional.of(JsonSource.compact(cell))
                    : Optional.empty();
        } catch (Json.InvalidJsonException invalid) {
            return Optional.empty();
        }
    }

    private static FailedException refusal(Field field, String cell, String problem) {
        return new FailedException("'" + cell.substring(0, Math.min(cell.length(), SHOWN_LENGTH_MAX)) + "' in "
                + (field.name().isEmpty() ? "the key" : "the column '" + field.name() + "'") + " " + problem);
    }
}
