package io.ottla.broker.security.oauth;

import io.ottla.controller.access.UserGroups;

/** The outcome of checking a JSON Web Token, with which a client logs in. */
public sealed interface TokenResult {

    /** @param expiresMs when the token expires, in milliseconds since 1970 */
    record Valid(String user, long expiresMs, UserGroups groups) implements TokenResult {
        public Valid(String user, long expiresMs) {
            this(user, expiresMs, UserGroups.NONE);
        }
    }

    /**
     * @param why the reason for the client, without parts of the token or of the settings
     * @param detail for the log: what was found and what was expected. Safe to print
     */
    record Invalid(String why, String detail) implements TokenResult {}
}
