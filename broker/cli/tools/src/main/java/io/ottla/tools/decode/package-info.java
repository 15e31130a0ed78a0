/**
 * Turns records into lines of JSON, for {@code ottla read --json} and {@code ottla consume --decode}. The latter is
 * Kafka's console consumer with a formatter.
 *
 * <pre>
 *  DecodingConsumer ──► Kafka's tool ──► JsonLines ──► JsonLine
 *                                            └───────► Decoded ──► RemoteSchemas ──► any registry
 * </pre>
 */
package io.ottla.tools.decode;
