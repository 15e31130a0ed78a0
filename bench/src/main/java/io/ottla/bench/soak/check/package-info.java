/**
 * The checker of a soak. It knows only the history, and does no I/O.
 *
 * <p>A first pass collects the {@link io.ottla.bench.soak.check.Facts}: where each record lies, and how each transaction
 * ended. A second pass shows each event to each {@link io.ottla.bench.soak.check.Check}. Memory grows with the number of
 * records that were sent, and time with the length of the history.
 *
 * <p>A write or commit without an answer may have happened or not. Once a reader has seen it, it has happened.
 *
 * <p>A record is <em>owed</em> once it is acknowledged or read. In a transaction, it is owed once the commit is
 * confirmed, or any record of the transaction is read. Other records may be there or not.
 *
 * <p>Two tolerances follow from the guarantees. A commit of offsets that failed or took over a second may arrive late.
 * Another worker of a share group may get an accepted record for 45 s, since a deposed leader can repeat it.
 */
package io.ottla.bench.soak.check;
