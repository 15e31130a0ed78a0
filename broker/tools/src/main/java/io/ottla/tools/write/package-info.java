/**
 * {@code ottla write}: stores lines as records.
 *
 * <pre>
 *  text ──► Input ──► Draft ──► Payloads ──► Placement ──► Sending ──► Kafka's producer
 *           LineForm            the bytes    the partition
 * </pre>
 */
package io.ottla.tools.write;
