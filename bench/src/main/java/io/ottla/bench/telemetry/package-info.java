/** Measures the memory that the metrics of clients take in the broker. */
package io.ottla.bench.telemetry;
