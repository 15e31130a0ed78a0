/**
 * Joins an embedded broker to its application, without a dependency that could change the application's libraries.
 *
 * <p>The jar has most libraries below {@code io.ottla.shaded}. Two kinds need more than that. Log lines have to reach
 * the application's SLF4J, and native code is bound to the original names of its classes.
 */
package io.ottla.embedded;
