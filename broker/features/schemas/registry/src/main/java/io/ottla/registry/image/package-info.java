/** What the registry knows, as an immutable {@link io.ottla.registry.image.Registry}, and the changes that lead to the next one. Its maps are sorted trees, since clients choose the keys, and could make their hashes collide. */
package io.ottla.registry.image;
