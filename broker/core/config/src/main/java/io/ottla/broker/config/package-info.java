/**
 * Reads the settings of a broker from its properties file, the environment and options. The result is an immutable
 * {@link io.ottla.broker.config.NodeConfig}. It has one record for each part of the broker. Each part gets only its own
 * record.
 */
package io.ottla.broker.config;
