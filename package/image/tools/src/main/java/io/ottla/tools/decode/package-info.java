/**
 * {@code ottla consume --decode}: Kafka's console consumer with a formatter that prints each record as a line of JSON.
 *
 * <pre>
 *  DecodingConsumer ──► Kafka's tool ──► JsonLines ──► RemoteSchemas ──► RegistryClient ──► any registry
 *                                                      parses, caches    HTTP, logins
 * </pre>
 *
 * <p>{@code RegistrySettings} decides which registry is asked, and which login it may get. One thread runs all of it.
 */
package io.ottla.tools.decode;
