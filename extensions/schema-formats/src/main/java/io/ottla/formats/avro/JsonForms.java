package io.ottla.formats.avro;

import io.ottla.formats.encode.Given;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.format.Written;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;

/** Keeps Avro's own JSON from passing as plain JSON: {@code "test"} is four bytes there, and three in Base64. */
final class JsonForms {
    private static final String CAUSE =
            "plain JSON has Base64 and decimal numbers, while Avro's own JSON has a character for each byte and names each branch";
    private static final String CHOICE = "'ottla produce --encode' takes --json-form plain or --json-form avro";

    private JsonForms() {}

    static Written write(Schema root, String json, Map<String, String> types, JsonForm form)
            throws UnencodableException {
        Given given = Given.parse(json);
        ValueWriter writer = new ValueWriter(types, json.length());
        if (form != JsonForm.UNSTATED) {
            return new Written(writer.write(root, given, form), Optional.empty());
        }
        byte[] plain;
        try {
            plain = writer.write(root, given, JsonForm.PLAIN);
        } catch (UnencodableException misfit) {
            throw inAvrosForm(root, given, json.length()).isEmpty()
                    ? misfit
                    : new UnencodableException(misfit.getMessage()
                            + "; for Avro's own JSON, 'ottla produce --encode' takes --json-form avro");
        }
        Optional<Given> ambiguous = writer.formDependent()
                .filter(any -> inAvrosForm(root, given, json.length())
                        .filter(other -> !Arrays.equals(plain, other))
                        .isPresent());
        if (ambiguous.isPresent() && writer.hasSignOfAvrosForm()) {
            throw ambiguous
                    .get()
                    .refusal("is ambiguous: " + CAUSE
                            + ". Leave out needless branches and leading zeros, or name the form: " + CHOICE);
        }
        return new Written(
                plain,
                ambiguous.map(any -> "It is read as plain JSON, but fits both forms: " + CAUSE + ". To name the form, "
                        + CHOICE + "."));
    }

    private static Optional<byte[]> inAvrosForm(Schema root, Given given, int characters) {
        try {
            return Optional.of(new ValueWriter(Map.of(), characters).write(root, given, JsonForm.AVRO));
        } catch (UnencodableException misfit) {
            return Optional.empty();
        }
    }
}
