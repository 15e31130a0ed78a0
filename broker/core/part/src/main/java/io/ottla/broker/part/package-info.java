/**
 * The top of the core: what a feature implements, and what the core offers to it.
 *
 * <pre>
 *   Feature ── makes ──► BrokerPart ── uses ──► Node     settings, threads, metrics, the list of stops
 *                            │                  Broker   listeners, partitions, groups, faults
 *                            └── adds to ─────► Hooks    the places where the core calls a feature
 * </pre>
 *
 * <p>This package names no feature. The list of features is {@code node.Features}.
 */
package io.ottla.broker.part;
