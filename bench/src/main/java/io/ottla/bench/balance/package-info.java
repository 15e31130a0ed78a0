/** Measures the planner of {@code ottla balance}. */
package io.ottla.bench.balance;
