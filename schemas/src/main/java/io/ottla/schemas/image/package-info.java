/** What the registry knows, as an immutable {@link io.ottla.schemas.image.Registry}, and the changes that lead to the next one. */
package io.ottla.schemas.image;
