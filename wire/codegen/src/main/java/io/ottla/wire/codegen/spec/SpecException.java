package io.ottla.wire.codegen.spec;

/**
 * Thrown for a spec that is invalid or not supported by this generator. It ends the build, since a wrong guess would
 * corrupt messages.
 */
public final class SpecException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SpecException(String message) {
        super(message);
    }

    public SpecException(String message, Throwable cause) {
        super(message, cause);
    }
}
