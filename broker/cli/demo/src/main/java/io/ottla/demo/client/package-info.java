/**
 * The demo's producer and consumers. They are ordinary Kafka clients, each in its own thread or process, and report
 * their work as {@link io.ottla.demo.plot.DemoEvent}s.
 */
package io.ottla.demo.client;
