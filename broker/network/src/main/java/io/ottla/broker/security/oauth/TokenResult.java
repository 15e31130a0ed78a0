package io.ottla.broker.security.oauth;

/** The outcome of checking a JSON Web Token, with which a client logs in. */
public sealed interface TokenResult {

    /** @param expiresMs when the token expires, in milliseconds since 1970 */
    record Valid(String user, long expiresMs) implements TokenResult {}

    /**
     * @param why the reason for the client, without parts of the token or of the settings
     * @param detail for the log: what was found and what was expected. Safe to print
     */
    record Invalid(String why, String detail) implements TokenResult {}
}
