/**
 * Divides what the console has among its senders: users, or addresses where there is no login. {@link
 * io.ottla.broker.console.share.Shares} divides what requests hold, by the rules of {@code net.share}.
 * {@link io.ottla.broker.console.share.Copies} bounds what the console keeps between requests.
 */
package io.ottla.broker.console.share;
