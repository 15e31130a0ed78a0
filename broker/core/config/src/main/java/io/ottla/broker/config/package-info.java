/**
 * Reads the settings of a broker from its properties file, the environment and options. The result is an immutable
 * {@link io.ottla.broker.config.NodeConfig}. It has one record for each part of the core. Each part gets only its own
 * record.
 *
 * <p>A feature reads and checks its keys in its own package, by a {@link io.ottla.broker.config.FeatureKeys}. This
 * package knows only the names of these keys, so that it can tell typing errors and secrets in any file.
 *
 * <p>A line that is no setting may be a part of a secret, so its warning has only the line number.
 */
package io.ottla.broker.config;
