/** Joins declared topics and users to a node. The entry is {@link io.ottla.broker.provision.wiring.ProvisionFeature}. */
package io.ottla.broker.provision.wiring;
