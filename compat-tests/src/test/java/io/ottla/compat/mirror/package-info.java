/** Mirrors other clusters into Ottla, and moves applications over. */
package io.ottla.compat.mirror;
