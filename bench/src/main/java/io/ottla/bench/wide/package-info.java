/** Measures real controllers with a hundred stand-ins for brokers. {@code bench/wide} runs it. */
package io.ottla.bench.wide;
