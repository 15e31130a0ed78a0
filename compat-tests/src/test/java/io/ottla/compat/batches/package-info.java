/**
 * Sends generated record batches to Kafka and to Ottla. Ottla must give Kafka's verdict, and both Java's consumer and
 * librdkafka must get the same records from each batch that Ottla stores.
 *
 * <pre>
 *   seed ─► Recipe ─► RecordBytes ─► GzipFrames, SnappyFrames, Lz4Frames, ZstdFrames ─► BatchBytes
 *                                                                                          │ Produce
 *   Outcome of Kafka, Outcome of Ottla ◄─ ReaderProcess (Java, librdkafka) ◄─ ComparedBroker
 * </pre>
 *
 * <p>A {@link io.ottla.compat.batches.Recipe} lists the traits in which a batch differs from a plain one, such as {@code
 * codec=lz4 lz4.blocks=linked}. The traits follow the fields of the formats' specifications. A difference is reduced to
 * the fewest traits that still show it. {@code -Dbatches.recipe='…'} sends only that batch.
 *
 * <p>In {@code differential/meant.txt}, the request of a deliberate difference is "RecordBatch" and the recipe.
 */
package io.ottla.compat.batches;
