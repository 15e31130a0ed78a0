/** Decides changes against one image of the registry. A decision is a list of changes, or a {@link io.ottla.registry.decide.Refusal}. */
package io.ottla.registry.decide;
