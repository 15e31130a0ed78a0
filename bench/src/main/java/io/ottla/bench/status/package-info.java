/** The program of {@code bench/status}. */
package io.ottla.bench.status;
