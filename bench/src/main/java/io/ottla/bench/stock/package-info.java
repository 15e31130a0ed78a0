/** Loads that use Kafka's Java client, for measurements that Kafka's tools do not offer. */
package io.ottla.bench.stock;
