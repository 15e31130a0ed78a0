/**
 * Hashes the topics of a consumer group. A new hash shows that a topic has changed. The hash is stored in
 * {@code __consumer_offsets}, which Kafka may have written. So the hash function is the same as Kafka's.
 */
package io.ottla.broker.coordinator.group.hash;
