package io.ottla.tools.command;

import static io.ottla.broker.text.option.Option.flag;
import static io.ottla.broker.text.option.Option.text;

import io.ottla.broker.text.option.Option;
import java.util.List;
import java.util.stream.Stream;

/** The options for schemas that Ottla adds to Kafka's console tools. The first of each list turns the others on. */
public final class AddedOptions {
    public static final Option<Boolean> DECODE = flag(
            "--decode",
            "Prints each record as one line of JSON. Keys and values in Avro, Protobuf and JSON Schema are decoded with the help of a schema registry.");
    public static final Option<String> VALUE_SUBJECT =
            text("--value-subject", "NAME", "Another subject for the values.");
    public static final Option<String> VALUE_VERSION = text(
            "--value-version",
            "N",
            "A number or 'latest'. By default, it is the version that a record names, or else the latest.");
    public static final Option<String> VALUE_MESSAGE = text(
            "--value-message",
            "NAME",
            "The message of a Protobuf file. By default, it is the one that a record names, or the first.");
    public static final Option<String> KEY_SUBJECT =
            text("--key-subject", "NAME", "Another subject for the keys. Without a subject, a key is a text.");
    public static final Option<String> KEY_VERSION = text("--key-version", "N", "Like --value-version.");
    public static final Option<String> KEY_MESSAGE = text("--key-message", "NAME", "Like --value-message.");
    public static final Option<String> JSON_FORM = text(
            "--json-form",
            "FORM",
            "For Avro: 'plain' has Base64 and decimal numbers, and 'avro' is Avro's own JSON, as from avro-tools or kafka-avro-console-consumer.");
    public static final Option<Boolean> ENCODE = flag(
            "--encode",
            "Reads JSON, and writes it in Avro, Protobuf or JSON Schema by the subjects TOPIC-value and TOPIC-key. It takes values, or the lines of 'ottla consume --decode'.");
    public static final Option<String> INPUT =
            text("--input", "FORM", "'values', or 'records' such as {\"key\":\"a\",\"value\":{\"id\":17}}.");
    public static final Option<Boolean> DRY_RUN = flag("--dry-run", "Checks the input, and sends nothing.");
    public static final Option<Boolean> FORCE = flag(
            "--force", "Only warns of a record that may be stored wrongly. By default, the command stops before it.");
    public static final Option<Boolean> KEEP_PARTITION =
            flag("--keep-partition", "Sends each record to the partition that it names.");
    public static final Option<Boolean> KEEP_TIMESTAMP =
            flag("--keep-timestamp", "Gives each record the timestamp that it names.");

    public static final List<Option<?>> FOR_DECODING = List.of(
            DECODE,
            ClientSettings.REGISTRY.describedAs(
                    "The registry, for decoding. By default, it is schema.registry.url in the file of the command's or the profile's settings, or else port 8081 of the bootstrap servers. That file also has the login, as basic.auth.user.info=NAME:PASSWORD."));

    /** The options that choose schemas, which {@code ottla write} has too. */
    public static final List<Option<?>> SCHEMA_CHOICE =
            List.of(VALUE_SUBJECT, VALUE_VERSION, VALUE_MESSAGE, KEY_SUBJECT, KEY_VERSION, KEY_MESSAGE, JSON_FORM);

    public static final List<Option<?>> FOR_ENCODING = withSchemaChoice(
            ENCODE,
            INPUT,
            DRY_RUN,
            FORCE,
            KEEP_PARTITION,
            KEEP_TIMESTAMP,
            ClientSettings.REGISTRY.describedAs("The registry, as in 'ottla consume --help'."));

    private AddedOptions() {}

    public static List<Option<?>> withSchemaChoice(Option<?>... options) {
        return Stream.concat(Stream.of(options), SCHEMA_CHOICE.stream()).toList();
    }
}
