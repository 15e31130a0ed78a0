/**
 * Writes logs that look years old, in Kafka's format, without a broker and without its code. An {@link
 * io.ottla.testkit.aged.AgedLog} has the size and the age, and its {@link io.ottla.testkit.aged.Content} the batches.
 */
package io.ottla.testkit.aged;
