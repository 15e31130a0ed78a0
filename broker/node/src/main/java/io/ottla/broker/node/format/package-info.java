/**
 * Formats data folders before a node's first start, as Kafka's {@code kafka-storage.sh format} does. A single node
 * needs none of this: its first start founds a cluster of its own.
 *
 * <p>{@link io.ottla.broker.node.format.FolderFormat} writes {@code meta.properties} to each folder. On a controller, it
 * also writes the first metadata snapshot.
 */
package io.ottla.broker.node.format;
