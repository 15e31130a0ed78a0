/**
 * Divides what the console has among its senders: users, or addresses where there is no login. {@link
 * io.ottla.broker.observe.console.share.Shares} is the one mechanism, and {@code Ledger} has its rules.
 */
package io.ottla.broker.observe.console.share;
