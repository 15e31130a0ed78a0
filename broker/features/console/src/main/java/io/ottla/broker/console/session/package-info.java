/**
 * The sessions of browsers that have logged in by the console's form or by single sign-on, and their cookies. Sessions
 * are kept in this node's memory alone, so a restart ends them.
 *
 * <p>A session keeps its user's password or tokens, since each connection to a broker needs them. The console drops
 * them within 75 seconds once the user's sessions have ended and no request uses them.
 *
 * <p>The page sends the header {@code X-Ottla-Page}. Status 401 then comes without a challenge, so the browser's own
 * dialog stays closed. {@code X-Ottla-Logins} tells the page what its form offers. A response names its user in
 * {@code X-Ottla-User}, and so does each POST of the page. The POST gets status 409 if the browser has another user by
 * then.
 *
 * <p>A browser presents a client certificate by itself, also for a page of another site, and {@code SameSite} does not
 * cover certificates. So {@code Guard} checks each request before its login is read.
 */
package io.ottla.broker.console.session;
