/** The APIs by which clients push their metrics (KIP-714). They need no rights, as in Kafka. */
package io.ottla.broker.api.telemetry;
