/** Joins the web console to a node. The entry is {@link io.ottla.broker.console.wiring.ConsoleFeature}. */
package io.ottla.broker.console.wiring;
