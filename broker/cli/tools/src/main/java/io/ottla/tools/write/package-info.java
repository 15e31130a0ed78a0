/**
 * {@code ottla write}: stores lines as records.
 *
 * <pre>
 *  text ──► Input ──► Draft ──► Payloads ──► Placement ──► Sending ──► Kafka's producer
 *           LineForm            the bytes    the partition
 * </pre>
 *
 * <p>{@code Placement} reads the topic through {@code TopicKeys}: a sample for the {@code PartitionerChoice}, and all
 * keys for {@code Tombstones}. Each step that may store a record wrongly raises one of the {@code Doubts}, which end the
 * command before that record.
 */
package io.ottla.tools.write;
