/** Calls plug-ins through Kafka's own interfaces. This is the only package of the broker that uses Kafka's classes. */
package io.ottla.bridge.kafka;
