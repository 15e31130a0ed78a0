package io.ottla.registry.format;

/** The way in which JSON spells a value of Avro. The other formats have only one. */
public enum JsonForm {
    /** As {@link ParsedSchema#toJson} prints it: bytes in Base64, and decimals as numbers. */
    PLAIN,
    /** The JSON encoding of Avro's specification: a character for each byte, and a name for each branch of a union. */
    AVRO,
    /** {@link #PLAIN}, but a value is refused if it looks like {@link #AVRO} and has another meaning there. */
    UNSTATED
}
