/**
 * The sessions of browsers that have logged in by the console's form or by single sign-on, and their cookies. Sessions
 * are kept in this node's memory alone, so a restart ends them.
 */
package io.ottla.broker.console.session;
