package io.ottla.broker.security.oauth;

/**
 * Thrown when this node gets no token for its logins at other nodes. The message names the setting and the cause, and
 * is safe to log.
 */
final class NoTokenException extends Exception {
    private static final long serialVersionUID = 1L;

    NoTokenException(String message) {
        super(message, null, false, false);
    }
}
