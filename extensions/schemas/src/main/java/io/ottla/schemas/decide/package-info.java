/** Decides changes against one image of the registry. A decision is a list of changes, or a {@link io.ottla.schemas.decide.Refusal}. */
package io.ottla.schemas.decide;
