/**
 * Tells how a cluster is, for {@code ottla status}, the console's start page and the metrics. This package has the facts and the
 * findings.
 *
 * <pre>
 *   survey    asks as a client ──┐
 *                                ├─► ClusterState ─► rule ─► Finding ─► print   text and JSON
 *   console   its own snapshot ──┘        ▲
 *   sign      a broker's own faults ──────┘
 * </pre>
 *
 * <p>A new finding is a {@link io.ottla.broker.status.Kind}, a rule, and a row in {@code docs/status.md}.
 */
package io.ottla.broker.status;
