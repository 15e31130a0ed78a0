/**
 * The state of the demo and its final checks.
 *
 * <p>Clients report {@link io.ottla.demo.plot.DemoEvent}s, {@link io.ottla.demo.plot.Story} applies them one by one,
 * and {@link io.ottla.demo.plot.Checks} checks the result at the end. The package uses no Kafka client, clock or
 * thread.
 */
package io.ottla.demo.plot;
