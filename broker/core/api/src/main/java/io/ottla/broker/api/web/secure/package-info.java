/**
 * Lets users into the console and the schema registry by the TLS and the logins of a listener for clients.
 *
 * <pre>
 *  HTTP client ─ Proof: password, token or certificate ─► Users ─ once in 40 s ─► ListenerLogins
 *                                                           │                       │
 *                         what this user has in the server ◄┘                       └─► the listener's own checks
 * </pre>
 *
 * <p>A server has no list of users, and verifies no passwords, tokens or certificates itself. These classes are loaded
 * only if the listener has TLS or logins.
 */
package io.ottla.broker.api.web.secure;
