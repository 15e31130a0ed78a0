/**
 * Checks that no route of the console, and no command, grows much faster than its job. {@link
 * io.ottla.bench.growth.Growth} runs each {@code Case} at two {@code Site}s, of which one has ten times as much of
 * everything. {@code Offer} reads the routes and commands from the product.
 */
package io.ottla.bench.growth;
