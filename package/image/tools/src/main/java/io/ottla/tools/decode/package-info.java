/**
 * {@code ottla consume --decode}: Kafka's console consumer with a formatter that prints each record as a line of JSON.
 *
 * <pre>
 *  DecodingConsumer ──► Kafka's tool ──► JsonLines ──► RemoteSchemas ──► any registry
 * </pre>
 */
package io.ottla.tools.decode;
