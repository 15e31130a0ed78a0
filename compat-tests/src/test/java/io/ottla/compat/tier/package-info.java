/** Tiered storage of the packaged broker. */
package io.ottla.compat.tier;
