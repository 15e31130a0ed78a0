/**
 * Runs plug-ins that were written for Kafka. A node loads this package only if its settings name one.
 *
 * <pre>
 *   the broker's class loader           │  PluginLoader: tools/, CLASSPATH, plugins/
 *   broker ──► PluginThreads ──► Bridge ┼─► io.ottla.bridge.kafka ──► the plug-in
 * </pre>
 *
 * <p>No type of Kafka crosses the line. A plug-in may block or throw, so its code runs on {@link
 * io.ottla.bridge.PluginThreads} alone.
 */
package io.ottla.bridge;
