/** Tests of the metrics that clients push (KIP-714). */
package io.ottla.compat.telemetry;
