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
 *
 * <p>A port keeps at most 1,000 tokens of one user at the registry, and 5 at the console. So a script with a new token
 * for each request does not push out other users.
 *
 * <p>The console lacks the private key of a user with a certificate. So it takes these steps on each connection to a
 * broker, and closes the connection if one fails:
 *
 * <ul>
 *   <li>The console connects with its node's certificate, and sends the user's certificates in a {@code HandoverField}.
 *   <li>The broker checks that the node has {@code ClusterAction} and {@code Alter} on the cluster. The node must also
 *       be a super user, or show a broker's certificate: one that names a broker's advertised host, or has the subject
 *       of the checking broker's own certificate. Otherwise each client of an open cluster could take the name of a
 *       super user.
 *   <li>The broker checks the user's certificates against its trust store, and applies its own mapping rules or
 *       principal builder. The connection then has the user's rights, and no longer the node's.
 * </ul>
 */
package io.ottla.broker.api.web.secure;
