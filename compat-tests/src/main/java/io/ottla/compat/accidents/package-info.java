/**
 * Accidents that happen to the disks and processes of a cluster of three nodes, and what Kafka's own clients see of them. Tests demand that Ottla survives each, and {@code bench/accidents} times them on both brokers.
 * An {@link io.ottla.compat.accidents.Operator} can ask {@code ottla status} about each.
 */
package io.ottla.compat.accidents;
