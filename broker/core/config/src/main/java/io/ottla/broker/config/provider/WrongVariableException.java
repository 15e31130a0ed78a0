package io.ottla.broker.config.provider;

/**
 * A config provider cannot be used, or has no value for a variable. Provided values may be secret, so the message never
 * shows them.
 */
public final class WrongVariableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String key;

    public WrongVariableException(String key, String message) {
        super(message, null, false, false);
        this.key = key;
    }

    /** The key of the setting at fault. */
    public String key() {
        return key;
    }
}
