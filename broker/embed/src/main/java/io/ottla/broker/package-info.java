/**
 * The broker. Programs start one by {@link io.ottla.broker.Ottla}. The packages below form groups, whose order {@code
 * docs/architecture.md} shows.
 */
package io.ottla.broker;
