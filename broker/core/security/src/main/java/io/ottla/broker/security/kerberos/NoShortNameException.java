package io.ottla.broker.security.kerberos;

/**
 * The rules in {@code sasl.kerberos.principal.to.local.rules} give no user name to a principal. The message names the
 * principal and is safe to log.
 */
public final class NoShortNameException extends Exception {
    private static final long serialVersionUID = 1L;

    NoShortNameException(String message) {
        super(message, null, false, false);
    }
}
