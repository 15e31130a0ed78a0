/**
 * Reads and writes declarations: Strimzi's resources {@code KafkaTopic} and {@code KafkaUser}, our own {@code
 * KafkaGroup}, and the short {@link TopicList} of a setting. Only {@link Documents} uses the library for YAML, which an
 * embedded broker may lack.
 */
package io.ottla.broker.provision.format;
