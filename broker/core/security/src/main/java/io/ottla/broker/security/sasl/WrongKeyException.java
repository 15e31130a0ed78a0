package io.ottla.broker.security.sasl;

/** A setting for logins is wrong or missing. The message quotes no secret. */
public final class WrongKeyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String key;

    WrongKeyException(String key, String message) {
        super(message, null, false, false);
        this.key = key;
    }

    static WrongKeyException of(String key, Object value, String allowed) {
        return new WrongKeyException(key, "wrong value for " + key + ": \"" + value + "\" (allowed: " + allowed + ")");
    }

    static WrongKeyException ofSecret(String key, String allowed) {
        return of(key, "[hidden]", allowed);
    }

    /** The key that has a wrong value; empty for any other fault, such as a missing key. */
    public String key() {
        return key;
    }
}
