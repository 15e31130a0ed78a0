/**
 * Tests transactions on Ottla and on Kafka, by Java clients, raw requests and Kafka's tools. Tests that take many
 * minutes belong to the long tier.
 */
package io.ottla.compat.transactions;
