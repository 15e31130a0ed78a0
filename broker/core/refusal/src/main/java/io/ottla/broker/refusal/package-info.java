/**
 * The node's record of the clients that it has refused, and of the requests in which it has failed itself.
 *
 * <pre>
 *   a connection is closed ─┐                 ┌─► RefusalLog     a few lines for each cause
 *   a login fails ──────────┼─► Refusals ─────┼─► metrics        a counter for each cause
 *   a response has an error ┘   (bounded)     └─► Refusals.recent, for 'ottla status' and the console
 * </pre>
 *
 * <p>{@link io.ottla.broker.refusal.Cause} lists the causes, each with its remedy. All text that a client has chosen is
 * shortened and made printable before the record keeps it.
 */
package io.ottla.broker.refusal;
