/**
 * Tokens that an issuer has signed (RFC 7519), and the issuer's public keys (RFC 7517).
 *
 * <pre>
 *   token ──► TokenUsers ──► JwtRules     issuer, audience, times, user
 *                  │  └────► JwtKeySource ──http, file──► JwtKeys
 *                  └───────► jose4j: the signature
 * </pre>
 *
 * <p>Tokens are untrusted. Until the signature is verified, only the token's header is read. For tests, a listener may
 * have no address for the issuer's keys. It then accepts only tokens without a signature.
 *
 * <p>jose4j builds the keys and verifies the signatures. Its readers are lenient: they skip wrong letters in base64,
 * and cut times to whole seconds. So the form of a token and its claims are checked here.
 *
 * <p>This node gets tokens of its own to log in to other nodes by OAUTHBEARER.
 *
 * <pre>
 *   TokenLogin ──asks──► TokenSource ──asks──► TokenEndpoint, which asks an issuer by HTTP, or TokenFile
 *                             └──keeps─► TokenState: the current OwnToken, and the time to ask for the next one
 * </pre>
 *
 * <p>{@link io.ottla.broker.security.oauth.TokenState} only computes: it has no thread, clock or connection. Tokens and
 * secrets never appear in log and error messages.
 */
package io.ottla.broker.security.oauth;
