package io.ottla.wire.io;

/** Thrown when the lists of a message exceed the limit of its {@link WireReader}. The message itself may be sound. */
public final class TooManyElements extends MalformedMessage {
    private static final long serialVersionUID = 1L;

    TooManyElements(long elements, String field) {
        super("its lists have " + elements + " elements or more, and exceed the limit at " + field);
    }
}
