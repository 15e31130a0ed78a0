/**
 * Lets users into the console and the schema registry by the TLS and the logins of a listener for clients.
 *
 * <pre>
 *  browser ─ HTTPS, name and password ─► Users ─ SASL, once in 40 s ─► listener of the broker
 *                                          │
 *                                          └─► what this user has in the server
 * </pre>
 *
 * <p>A server has no list of users, and compares no passwords itself. It logs in to the broker as the user, and so
 * learns if the password is right. These classes are loaded only if the listener has TLS or logins.
 */
package io.ottla.broker.observe.web.secure;
