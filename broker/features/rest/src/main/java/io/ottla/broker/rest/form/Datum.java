package io.ottla.broker.rest.form;

import java.nio.ByteBuffer;

/** A key or a value in a request. */
sealed interface Datum {
    Datum NULL = new Null();

    /** JSON's null, or no field at all. */
    record Null() implements Datum {}

    /** A string of JSON. */
    record Text(String text) implements Datum {}

    /** Any other value, in UTF-8 without blanks. */
    record Compound(ByteBuffer json) implements Datum {}
}
