/**
 * Single sign-on by OpenID Connect, with the authorization code flow and PKCE. Its result is a token, by which the
 * console logs in to the brokers. So the listener decides who the user is, as it does for a Kafka client.
 *
 * <pre>
 *  the console's page              the console                            the provider
 *    POST /sso-begin ────────────► LoginAttempts: state, nonce, verifier
 *    opens the provider's page ─────────────────────────────────────────► the user logs in
 *    loads again, with ?code=…&amp;state=… ◄─────────────────────────────────┘
 *    POST /sso-finish ───────────► LoginAttempts: is it this browser's?
 *                                  Provider: code and verifier ─────────► tokens
 *                                  Grant: refresh token ────────────────► new tokens, before the old ones expire
 * </pre>
 *
 * <p>The provider sends the browser back to the page itself, and not to a route. So each step is a request of the page
 * to its own origin: {@code Guard} checks it, and the browser sends cookies with {@code SameSite=Strict}.
 *
 * <p>Only this package uses the library of Nimbus. Both are loaded only if {@code
 * ottla.console.oidc.client.id} is set.
 *
 * <p>Each request to the provider follows no redirect, and is limited to 10 seconds and 256 KiB. Tokens never reach the
 * browser, except the ID token as {@code id_token_hint} at the logout. The console leaves that hint out while the
 * brokers would accept the token.
 *
 * <p>Some providers need more:
 *
 * <ul>
 *   <li>Okta demands the hint, so without the hint the console skips the logout there.
 *   <li>Cognito reads the page to return to from {@code logout_uri}.
 *   <li>Entra ID needs the login's scopes in a renewal. After {@code invalid_scope} or {@code invalid_request}, the
 *       renewal is sent again without them, since the provider may have granted fewer.
 * </ul>
 */
package io.ottla.broker.console.oidc;
