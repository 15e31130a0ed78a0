package io.ottla.broker.testing.call;

/** A test has given a wrong value. */
public final class WrongArgumentException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String field;

    /** @param field the value's name in requests over HTTP */
    public WrongArgumentException(String field, String problem) {
        super(field + ": " + problem);
        this.field = field;
    }

    public String field() {
        return field;
    }
}
