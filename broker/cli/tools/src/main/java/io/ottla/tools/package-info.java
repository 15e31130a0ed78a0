/**
 * Runs Kafka's command line tools, and Ottla's commands on Kafka's client. {@code bin/ottla} starts each of them by
 * {@link io.ottla.tools.Tool}, which adds the profile and calls the guard. The package also makes the tools start
 * faster, and collects the licenses of libraries.
 */
package io.ottla.tools;
