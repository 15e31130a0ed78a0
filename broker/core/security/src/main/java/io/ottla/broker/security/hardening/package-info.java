/** Kafka's system properties that limit what the settings of a node or a client may name. */
package io.ottla.broker.security.hardening;
