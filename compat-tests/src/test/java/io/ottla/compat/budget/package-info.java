/** Clients that make a broker keep ever more state, and the clients beside them that must go on. */
package io.ottla.compat.budget;
