package io.ottla.tools.schemas;

import io.ottla.broker.text.option.WrongUseException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/** The formats whose files the command knows. Each has the name of its {@code schemaType}. */
enum Language {
    AVRO(".avsc"),
    PROTOBUF(".proto"),
    JSON(".json");

    private static final Pattern OF_PROTOBUF =
            Pattern.compile("(?m)^\\h*+((syntax|edition)\\h*+=|message\\h++\\w++\\s*+\\{)");
    private static final Pattern OF_AVRO =
            Pattern.compile("\"type\"\\s*+:\\s*+\"(record|enum|fixed)\"|\\A\\s*+[\"\\[]");
    private static final Pattern OF_JSON = Pattern.compile("\"(\\$schema|\\$ref|properties)\"\\s*+:");

    private final String ending;

    Language(String ending) {
        this.ending = ending;
    }

    /** Goes by the file's ending, and then by its text, since Avro's files may end with .json too. */
    static Language of(Path file, String text) {
        if (AVRO.hasEndingOf(file)) {
            return AVRO;
        }
        if (PROTOBUF.hasEndingOf(file) || OF_PROTOBUF.matcher(text).find()) {
            return PROTOBUF;
        }
        boolean mayBeAvro = OF_AVRO.matcher(text).find();
        boolean mayBeJson = OF_JSON.matcher(text).find() || (!mayBeAvro && JSON.hasEndingOf(file));
        if (mayBeAvro == mayBeJson) {
            throw new WrongUseException("the format of " + file + " is unclear; add --type avro, protobuf or json");
        }
        return mayBeAvro ? AVRO : JSON;
    }

    boolean hasEndingOf(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(ending);
    }
}
