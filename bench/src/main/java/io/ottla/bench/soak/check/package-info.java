/**
 * The checker of a soak. It knows only the history, and does no I/O.
 *
 * <p>A first pass collects the {@link io.ottla.bench.soak.check.Facts}: where each record lies, and how each transaction
 * ended. A second pass shows each event to each {@link io.ottla.bench.soak.check.Check}. Memory grows with the number of
 * records that were sent, and time with the length of the history.
 *
 * <p>A write or commit without an answer may have happened or not. Once a reader has seen it, it has happened.
 */
package io.ottla.bench.soak.check;
