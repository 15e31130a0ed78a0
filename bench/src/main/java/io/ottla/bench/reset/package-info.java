/** The program of {@code bench/reset}. */
package io.ottla.bench.reset;
