package io.ottla.tools.write;

import static io.ottla.broker.text.option.Option.flag;
import static io.ottla.broker.text.option.Option.text;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.KnownOptions;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.ClientSettings;
import io.ottla.tools.command.UnknownOptions;
import io.ottla.tools.csv.CsvOptions;
import java.util.List;
import java.util.Map;

/** The options of {@code ottla write}. */
final class WriteOptions {
    static final Option<Boolean> KEYS = flag("--keys", "Each line has a key, a tab and a value.");
    static final Option<String> KEY_SEPARATOR = text("--key-separator", "TEXT", "The same, with another separator.");
    static final Option<Boolean> JSON =
            flag("--json", "Each line is a record, such as {\"key\":\"a\",\"value\":{\"id\":17}}.");
    static final Option<Boolean> ARRAY = flag(
            "--array", "The input is a JSON array, and each element counts as a line. A file needs no such option.");
    static final Option<Boolean> CSV = flag(
            "--csv",
            "The first row has titles, and each other row becomes a JSON object. A file NAME.csv needs no such option.");
    static final Option<Boolean> PLAIN =
            flag("--plain", "Each line is a value, even if it looks like a record or the topic has a schema.");
    static final Option<Boolean> TOMBSTONES =
            flag("--tombstones", "Each line is a key, which gets a null value in each partition that has it.");
    static final Option<Boolean> WHOLE = flag("--whole", "The whole input is one value, which may be binary.");
    static final Option<String> KEY = text("--key", "KEY", "The key of all records.");
    static final Option<List<String>> HEADER = text(
                    "--header", "NAME=VALUE", "Adds a header to all records. It may be repeated.")
            .repeated();
    static final Option<String> PARTITION = text("--partition", "N", "The partition of all records.");
    static final Option<Boolean> REPARTITION = flag("--repartition", "Copied records always go by their keys.");
    static final Option<String> PARTITIONER = text(
            "--partitioner",
            "HASH",
            "Places keys by murmur2 (Java), crc32 (librdkafka) or fnv1a (sarama). By default, the topic's newest keys show the hash.");
    static final Option<Boolean> NO_LOOKUP = flag(
            "--no-lookup", "Reads no records of the topic. A tombstone then goes only to the partition of its hash.");
    static final Option<Boolean> NEW_TIMESTAMPS = flag("--new-timestamps", "Copied records get the present time.");
    static final Option<String> COMPRESSION = text("--compression", "CODEC", "gzip, snappy, lz4, zstd or none.");

    private static final List<Option<?>> INPUT =
            List.of(KEYS, KEY_SEPARATOR, JSON, ARRAY, CSV, PLAIN, TOMBSTONES, WHOLE);

    private static final List<Option<?>> RECORDS = List.of(
            KEY,
            HEADER,
            PARTITION,
            AddedOptions.KEEP_PARTITION.describedAs(
                    "Copied records keep their partition. By default, they do so if the topic has as many partitions as their source, and otherwise go by their keys."),
            REPARTITION,
            PARTITIONER,
            NO_LOOKUP,
            NEW_TIMESTAMPS,
            COMPRESSION,
            AddedOptions.FORCE,
            AddedOptions.DRY_RUN);

    private static final List<Option<?>> SCHEMAS = AddedOptions.withSchemaChoice(
            AddedOptions.ENCODE.describedAs("Encodes JSON by the subjects TOPIC-value and TOPIC-key."));

    /** Advice for the options of kcat and rpk. */
    private static final Map<String, String> HABITS = Map.of(
            "-K", "write --key-separator TEXT, or --keys for a tab",
            "-k", "write --key KEY",
            "-H", "write --header NAME=VALUE",
            "-p", "write --partition N",
            "-z", "write --compression CODEC",
            "-f|--format", "write --keys, --key-separator TEXT or --json",
            "-l", "name the file after the topic",
            "-P", "leave it out");

    private WriteOptions() {}

    static Arguments parse(List<String> arguments) {
        List<Option<?>> known = ClientSettings.optionsWith(INPUT, CsvOptions.ALL, RECORDS, SCHEMAS);
        Arguments options = KnownOptions.parse(known, arguments);
        if (!options.has(ClientSettings.HELP)) {
            UnknownOptions.refuse("ottla write", options, known, HABITS);
        }
        return options;
    }

    /** Tells if the input is CSV: by {@code --csv}, or by the file's name if no option names another form. */
    static boolean isCsv(Arguments options) {
        List<Option<?>> otherForms = List.of(KEY_SEPARATOR, JSON, ARRAY, TOMBSTONES, WHOLE);
        otherForms.forEach(form -> options.refuseTogether(CSV, form));
        options.refuseTogether(KEY, KEYS, CsvOptions.KEY_COLUMNS);
        boolean isCsv = options.has(CSV)
                || (INPUT.stream().noneMatch(options::has)
                        && options.operands().size() > 1
                        && options.operands().getLast().matches("(?is).*\\.[ct]sv"));
        CsvOptions.ALL.forEach(
                option -> options.require(isCsv || !options.has(option), option + " goes only with --csv"));
        return isCsv;
    }

    static String help() {
        return usage().help("Usage: ottla write TOPIC [FILE] [OPTION]...");
    }

    private static Usage usage() {
        return ClientSettings.addTo(new Usage(
                        "Stores each line of a file or of the standard input as a record, and tells how many were written.",
                        "It recognises the lines of 'ottla read --json', and copies them with their keys, headers and timestamps.")
                .section("The input; by default, each line is a value. Empty and blank lines are skipped:", INPUT)
                .section("CSV; with --csv --keys, the first column is the key:", CsvOptions.ALL)
                .section("The records:", RECORDS)
                .section("Schemas:", SCHEMAS));
    }
}
