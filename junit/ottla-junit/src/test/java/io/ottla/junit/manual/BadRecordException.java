package io.ottla.junit.manual;

/** An application's work has failed because of this one record, such as an order of an unknown customer. */
final class BadRecordException extends RuntimeException {
    private static final long serialVersionUID = 1;

    BadRecordException(String message) {
        super(message);
    }
}
