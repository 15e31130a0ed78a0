/**
 * One run of a node under a test's control. The node itself is unchanged. It gets a machine whose network passes a
 * cable.
 *
 * <pre>
 *   clients, nodes ──► Cable ──► faults ──► handlers ◄── the test's own requests
 *            nodes ◄── Cable ◄── the node's requests
 * </pre>
 */
package io.ottla.broker.testing.run;
