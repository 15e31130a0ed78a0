/**
 * Decides compatibility: the reader must accept each value that the writer allows. No quick method decides that for all
 * schemas, so this one looks for a proof, and refuses where it finds none.
 *
 * <p>A {@link io.ottla.formats.json.compare.Case} is what is known about a value of the writer. Each rule of the reader
 * must follow from it, or else from each of the cases that it splits into. {@code Conventions} has the verdicts in which
 * Confluent's registry departs from this.
 */
package io.ottla.formats.json.compare;
