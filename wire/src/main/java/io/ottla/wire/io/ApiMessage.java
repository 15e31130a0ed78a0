package io.ottla.wire.io;

/** A message with a type id: a request, a response or a record. */
public interface ApiMessage extends Message {
    /** The id of the API, or of the record type. */
    short apiKey();

    /** Reports the error code of a response, and that of each of its parts, such as topics and partitions. */
    default void reportErrors(ErrorSink errors) {
        // Requests and records report nothing.
    }
}
