/**
 * The sessions of browsers that have logged in by the console's form, and the cookie that names one. Sessions are kept
 * in this node's memory alone, so a restart ends them.
 */
package io.ottla.broker.observe.console.session;
