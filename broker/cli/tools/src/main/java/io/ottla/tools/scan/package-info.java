/** Reads ranges of offsets with Kafka's consumer, for {@code ottla read}, and for {@code ottla write} to find keys. */
package io.ottla.tools.scan;
