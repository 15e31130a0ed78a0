package io.ottla.broker.text;

/** A text is not valid base64. */
public final class InvalidBase64Exception extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidBase64Exception() {
        super("no valid base64", null, false, false);
    }
}
