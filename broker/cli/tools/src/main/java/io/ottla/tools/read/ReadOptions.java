package io.ottla.tools.read;

import static io.ottla.broker.text.option.Option.flag;
import static io.ottla.broker.text.option.Option.text;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.KnownOptions;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.tools.command.ClientSettings;
import io.ottla.tools.command.UnknownOptions;
import io.ottla.tools.csv.Separator;
import java.util.List;
import java.util.Map;

/** The options of {@code ottla read}. */
final class ReadOptions {
    static final Option<String> KEY = text(
            "--key", "KEY", "Only this key, which is looked up in its own partitions. With a schema, write its JSON.");
    static final Option<String> KEY_HEX = text("--key-hex", "HEX", "The same for a binary key.");
    static final Option<Boolean> ALL_PARTITIONS = flag(
            "--all-partitions", "Looks for the key in all partitions, as needed if a producer chooses them itself.");
    static final Option<Boolean> LATEST =
            flag("--latest", "A table of the newest value of each key, without the deleted keys.");
    static final Option<String> LAST = text("--last", "N", "The N newest records of all partitions together.");
    static final Option<String> SINCE =
            text("--since", "TIME", "From this time on: 15m, 2h, yesterday, 14:30, '2030-01-31 14:30 UTC'.");
    static final Option<String> UNTIL =
            text("--until", "TIME", "Before this time. A date alone means the beginning of that day.");
    static final Option<List<String>> PARTITION = text(
                    "--partition", "LIST", "Only these partitions, such as 3 or 0,2-5.")
            .repeated();
    static final Option<String> OFFSET =
            text("--offset", "FIRST[-LAST]", "From this offset on, or a range such as 100-199.");
    static final Option<List<String>> WHERE = text(
                    "--where",
                    "CONDITION",
                    "Such as 'value.total > 100 and key = north', for JSON and schemas. It may have 'or', brackets, header.NAME, and =~ for a pattern.")
            .repeated();
    static final Option<List<String>> FIND = text(
                    "--find", "TEXT", "Only records with this text in the key, the value or a header's value.")
            .repeated();
    static final Option<String> COUNT = text("--count", "N", "Ends after N records.");
    static final Option<Boolean> FOLLOW = flag(
                    "--follow", "Waits for new records at the end. With --last 0, prints only those.")
            .orShort("-f");
    static final Option<Boolean> STOP_EARLY = flag(
            "--stop-early",
            "Ends a partition at its first record that is too new for --until, at an open transaction, and at delayed records. That is faster, but may miss records.");
    static final Option<Boolean> UNCOMMITTED =
            flag("--uncommitted", "Also prints the records of open and aborted transactions.");
    static final Option<Boolean> KEYS = flag("--keys", "The key, a tab and the value.");
    static final Option<Boolean> JSON = flag("--json", "One line of JSON with all fields, which 'ottla write' takes.");
    static final Option<String> FORMAT = text(
            "--format",
            "TEMPLATE",
            "Such as '{time} {key}\\t{value.total}'. The fields are {topic} {partition} {offset} {timestamp} {time} {key} {value} {headers} {header.NAME}%n{key.FIELD} {value.FIELD}, also with :hex :base64 :size or :int.");
    static final Option<Boolean> CSV =
            flag("--csv", "A row of titles, and a row for each record, with a column for each field of the values.");
    static final Option<List<String>> COLUMNS =
            text("--columns", "LIST", "Only these fields, such as id,name.").commaSeparated();
    static final Option<Boolean> EXACT = flag(
            "--exact",
            "Leaves all text as it is, for a database. By default, text such as =1+1 gets an apostrophe, so that it is no formula in a spreadsheet.");
    static final Option<Boolean> BOM = flag("--bom", "Begins with a byte order mark, by which Excel recognises UTF-8.");
    static final Option<Boolean> NO_NEWLINE = flag("--no-newline", "Adds no line feed after each record.");
    static final Option<Boolean> RAW = flag("--raw", "Decodes no schemas.");

    private static final List<Option<?>> SELECTION = List.of(
            KEY,
            KEY_HEX,
            ALL_PARTITIONS,
            LATEST,
            LAST,
            SINCE,
            UNTIL,
            PARTITION,
            OFFSET,
            WHERE,
            FIND,
            COUNT,
            FOLLOW,
            STOP_EARLY,
            UNCOMMITTED);

    private static final List<Option<?>> LAYOUT = List.of(KEYS, JSON, CSV, FORMAT, NO_NEWLINE, RAW);
    static final List<Option<?>> OF_CSV = List.of(
            COLUMNS, Separator.OPTION.describedAs("Another separator than the comma, such as ';' or tab."), EXACT, BOM);

    /** Advice for the options of kcat, rpk and Kafka's console consumer. */
    private static final Map<String, String> HABITS = Map.of(
            "-n|-c|--num|--max-messages", "write --count N for the first records, or --last N for the newest",
            "-k", "write --key KEY",
            "-o", "write --offset N, or --last N for the newest records",
            "-p", "write --partition LIST",
            "-K", "write --keys, or --format '{key}:{value}'",
            "-J", "write --json",
            "-C|-e|--from-beginning", "leave it out, since the command reads from the beginning to the end");

    private ReadOptions() {}

    static Arguments parse(List<String> arguments) {
        List<Option<?>> known = ClientSettings.optionsWith(SELECTION, LAYOUT, OF_CSV);
        Arguments options = KnownOptions.parse(known, arguments);
        if (!options.has(ClientSettings.HELP)) {
            UnknownOptions.refuse("ottla read", options, known, HABITS);
        }
        return options;
    }

    static String help() {
        return usage().help("Usage: ottla read TOPIC... [OPTION]...");
    }

    private static Usage usage() {
        return ClientSettings.addTo(new Usage(
                        "Prints the records of topics from their beginning to their end. It joins no group, and creates no topic.")
                .section("Which records:", SELECTION)
                .section("How to print them; by default, each value is one line:", LAYOUT)
                .section("With --csv; --keys makes the key the first column:", OF_CSV));
    }
}
