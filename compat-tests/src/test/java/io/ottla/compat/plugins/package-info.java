/** Tests that plug-ins for Kafka give the same results in both brokers. */
package io.ottla.compat.plugins;
