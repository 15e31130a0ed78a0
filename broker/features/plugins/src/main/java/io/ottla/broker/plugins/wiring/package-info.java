/** Joins Kafka's plug-ins to a node. The entry is {@link io.ottla.broker.plugins.wiring.PluginsFeature}. */
package io.ottla.broker.plugins.wiring;
