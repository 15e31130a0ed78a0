/** Times the accidents of {@link io.ottla.compat.accidents} on both brokers. */
package io.ottla.bench.accidents;
