package io.ottla.broker.config;

import java.util.Map;

/** The settings, or the options of a command, cannot be used. The message tells the user the reason, in one line. */
public final class SettingsException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The key at fault. Empty if several keys or none are at fault, or if the message already names the place. */
    private final String key;

    public SettingsException(String message) {
        this("", message);
    }

    private SettingsException(String key, String message) {
        super(message, null, false, false);
        this.key = key;
    }

    /** @param key the key at fault; empty when there is none */
    public static SettingsException about(String key, String message) {
        return new SettingsException(key, message);
    }

    /** Shows the value without its secrets. */
    public static SettingsException wrong(String key, Object value, String allowed) {
        String shown = Secrets.shown(key, String.valueOf(value));
        return new SettingsException(key, "wrong value for " + key + ": \"" + shown + "\" (allowed: " + allowed + ")");
    }

    /**
     * The same error, but with the variable, such as {@code ${env:PASSWORD}}, in place of its value. The value may be a
     * password.
     */
    SettingsException hidingValueOf(String variable) {
        String message = getMessage();
        int allowed = message.lastIndexOf(" (allowed: ");
        return new SettingsException(
                key,
                "wrong value for " + key + ": the value of " + variable
                        + (allowed < 0 ? "" : message.substring(allowed)));
    }

    public String key() {
        return key;
    }

    /**
     * The same error, with a place such as {@code server.properties, line 3} in front of its message. Its {@link #key}
     * is empty, so that no second place is added.
     */
    SettingsException at(String place) {
        return new SettingsException("", place + ": " + getMessage());
    }

    /** Puts the place of the faulty key in front of the message. Changes nothing if the place is unknown. */
    SettingsException at(Map<String, String> places) {
        String place = places.get(key);
        return place == null ? this : at(place);
    }
}
