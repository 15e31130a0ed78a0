/** What a shard owns: partitions, their logs and replicas, and the requests that wait for them. */
package io.ottla.broker.data;
