/** Joins the schema registry to a node. The entry is {@link io.ottla.broker.schemas.wiring.SchemasFeature}. */
package io.ottla.broker.schemas.wiring;
