/**
 * Logins by SASL. Clients log in to this node, and this node logs in to other nodes.
 *
 * <pre>
 *   net.Connection ──frame──► SaslLogin ──► SaslSession ──message──► PlainServer, ScramServer, GssapiServer …
 *                                  │        the user, progress and time limit of a login
 *                                  └──requests of known clients──► dispatch
 *
 *   peer.PeerConnection ──► ClientLogin ──► PlainClient, ScramClient …
 * </pre>
 *
 * <p>{@code ScramConnections} ends the connections whose password was deleted or replaced, on listeners that ask for it.
 *
 * <p>The classes of the mechanisms, such as {@code ScramServer}, use no sockets. They take messages and return
 * messages. Passwords, salts and these messages must never reach a log, not even in the text of an exception.
 */
package io.ottla.broker.security.sasl;
