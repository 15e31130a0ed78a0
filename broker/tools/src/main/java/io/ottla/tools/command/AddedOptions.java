package io.ottla.tools.command;

import static io.ottla.option.Option.flag;
import static io.ottla.option.Option.text;

import io.ottla.option.Option;
import java.util.List;
import java.util.stream.Stream;

/** The options for schemas that Ottla adds to Kafka's console tools. The first of each list turns the others on. */
public final class AddedOptions {
    public static final List<Option<?>> DECODE = List.of(
            flag(
                    "--decode",
                    "Prints each record as one line of JSON. Keys and values in Avro, Protobuf and JSON Schema are decoded with the help of a schema registry."),
            text(
                    "--schema-registry",
                    "URL",
                    "The registry, for decoding. By default, it is schema.registry.url in the file of the command's or the profile's settings, or else port 8081 of the bootstrap servers. That file also has the login, as basic.auth.user.info=NAME:PASSWORD."));

    /** The options that choose schemas, which {@code ottla write} has too. */
    public static final List<Option<?>> SCHEMA_CHOICE = List.of(
            text("--value-subject", "NAME", "Another subject for the values."),
            text(
                    "--value-version",
                    "N",
                    "A number or 'latest'. By default, it is the version that a record names, or else the latest."),
            text(
                    "--value-message",
                    "NAME",
                    "The message of a Protobuf file. By default, it is the one that a record names, or the first."),
            text("--key-subject", "NAME", "Another subject for the keys. Without a subject, a key is a text."),
            text("--key-version", "N", "Like --value-version."),
            text("--key-message", "NAME", "Like --value-message."),
            text(
                    "--json-form",
                    "FORM",
                    "For Avro: 'plain' has Base64 and decimal numbers, and 'avro' is Avro's own JSON, as from avro-tools or kafka-avro-console-consumer."));

    public static final Option<?> FORCE = flag(
            "--force", "Only warns of a record that may be stored wrongly. By default, the command stops before it.");

    public static final List<Option<?>> ENCODE = withSchemaChoice(
            flag(
                    "--encode",
                    "Reads JSON, and writes it in Avro, Protobuf or JSON Schema by the subjects TOPIC-value and TOPIC-key. It takes values, or the lines of 'ottla consume --decode'."),
            text("--input", "FORM", "'values', or 'records' such as {\"key\":\"a\",\"value\":{\"id\":17}}."),
            flag("--dry-run", "Checks the input, and sends nothing."),
            FORCE,
            flag("--keep-partition", "Sends each record to the partition that it names."),
            flag("--keep-timestamp", "Gives each record the timestamp that it names."),
            text("--schema-registry", "URL", "The registry, as in 'ottla consume --help'."));

    private AddedOptions() {}

    public static List<Option<?>> withSchemaChoice(Option<?>... options) {
        return Stream.concat(Stream.of(options), SCHEMA_CHOICE.stream()).toList();
    }
}
