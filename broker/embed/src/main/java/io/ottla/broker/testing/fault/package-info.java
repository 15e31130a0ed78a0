/**
 * Changes the answers to the requests that a test has chosen.
 *
 * <pre>
 *   request ─► fail? ─► rights ─► handler ─► fail (Fetch, Metadata)? ─► lose or delay? ─► answer
 * </pre>
 */
package io.ottla.broker.testing.fault;
