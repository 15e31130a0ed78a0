/** Joins tiered storage to a node. The entry is {@link io.ottla.broker.tier.wiring.TierFeature}. */
package io.ottla.broker.tier.wiring;
