package io.ottla.broker.console.oidc;

import io.ottla.controller.configdef.Secret;

/**
 * The tokens that the provider has issued for one session.
 *
 * @param bearer the token that the console shows to the brokers
 * @param subject the claim {@code sub} of that token; empty text if it has none
 * @param expiresMs the time of day at which that token expires
 * @param refresh not set if the provider has issued no refresh token
 * @param id the ID token of the login, which names the session at a logout
 */
record Tokens(Secret bearer, String subject, long expiresMs, Secret refresh, Secret id) {}
