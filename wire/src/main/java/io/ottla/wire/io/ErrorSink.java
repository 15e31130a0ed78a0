package io.ottla.wire.io;

/** Receives the error codes of a response. These include the code 0, which means that there is no error. */
@FunctionalInterface
public interface ErrorSink {
    void error(short code);
}
