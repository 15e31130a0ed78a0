package io.ottla.demo;

/** Ends the demo. The message is shown to the user. */
final class DemoException extends Exception {
    private static final long serialVersionUID = 1;

    DemoException(String message) {
        super(message);
    }
}
