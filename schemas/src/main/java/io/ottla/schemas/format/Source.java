package io.ottla.schemas.format;

import java.util.List;

/**
 * The text of a schema, with the texts that it refers to, directly or through others.
 *
 * @param imports each name once, and each import after those that it refers to
 */
public record Source(String text, List<Import> imports) {

    /** @param name the name of an Avro type, the path of a Protobuf file, or the address in a {@code $ref} */
    public record Import(String name, String text) {}

    public Source {
        imports = List.copyOf(imports);
    }

    public static Source of(String text) {
        return new Source(text, List.of());
    }

    /** The characters of all texts. */
    public long length() {
        return text.length()
                + imports.stream().mapToLong(one -> one.text().length()).sum();
    }
}
