package io.ottla.tools.csv;

import static io.ottla.broker.text.option.Option.flag;
import static io.ottla.broker.text.option.Option.text;

import io.ottla.broker.text.option.Option;
import java.util.List;

/** The options of {@code ottla write --csv}. */
public final class CsvOptions {
    public static final Option<List<String>> KEY_COLUMNS = text(
                    "--key-columns", "LIST", "The columns that make the key. They stay in the value too.")
            .commaSeparated();
    static final Option<List<String>> JSON_COLUMNS = text(
                    "--json-columns",
                    "LIST",
                    "Without a schema, each cell is a text. These columns have numbers, booleans or other JSON.")
            .commaSeparated();
    static final Option<List<String>> COLUMNS =
            text("--columns", "LIST", "The titles of a file that has none.").commaSeparated();
    static final Option<String> SKIP_LINES = text("--skip-lines", "N", "The lines above the titles.");
    static final Option<String> ENCODING = text(
            "--encoding", "NAME", "Such as windows-1252, for a file without a byte order mark. By default, UTF-8.");
    static final Option<String> DECIMAL_MARK =
            text("--decimal-mark", "CHAR", "'.' or ',', for numbers with two meanings, such as 1,234.");
    static final Option<Boolean> EXACT = flag(
            "--exact",
            "For the output of a database: an empty row is a record too, and a null never becomes an empty text or a default.");

    public static final List<Option<?>> ALL =
            List.of(KEY_COLUMNS, JSON_COLUMNS, COLUMNS, Separator.OPTION, SKIP_LINES, ENCODING, DECIMAL_MARK, EXACT);

    private CsvOptions() {}
}
