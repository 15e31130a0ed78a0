/** Measures what the costly requests of one user do to another user's writes. {@code bench/greedy} runs it. */
package io.ottla.bench.greedy;
