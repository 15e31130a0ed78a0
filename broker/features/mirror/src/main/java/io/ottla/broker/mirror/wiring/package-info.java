/** Joins mirrors to a node. The entry is {@link io.ottla.broker.mirror.wiring.MirrorFeature}. */
package io.ottla.broker.mirror.wiring;
