/** Measures how long declared topics and users take: at a start, and by {@code ottla apply}. */
package io.ottla.bench.provision;
