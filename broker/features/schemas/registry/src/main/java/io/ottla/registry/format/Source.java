package io.ottla.registry.format;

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
        checkSize(imports.size(), lengthOf(text, imports));
    }

    /** @throws TooLargeException if no source may have so many imports or characters */
    public static void checkSize(int imports, long length) {
        if (imports > Limits.IMPORTS_MAX) {
            throw new TooLargeException("The schema refers to more than " + Limits.IMPORTS_MAX + " others.");
        }
        if (length > Limits.SOURCE_LENGTH_MAX) {
            throw new TooLargeException(
                    "The schema and its references have more than " + Limits.SOURCE_LENGTH_MAX + " characters.");
        }
    }

    public static Source of(String text) {
        return new Source(text, List.of());
    }

    /** The characters of all texts. */
    public long length() {
        return lengthOf(text, imports);
    }

    private static long lengthOf(String text, List<Import> imports) {
        return text.length()
                + imports.stream().mapToLong(one -> one.text().length()).sum();
    }
}
