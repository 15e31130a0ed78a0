/** Joins the reports on traffic and groups to a node. The entry is {@link io.ottla.broker.status.wiring.StatusFeature}. */
package io.ottla.broker.status.wiring;
