/**
 * The HTTP endpoint of the schema registry.
 *
 * <pre>
 *   HttpPort ─► RegistryGuard ─► Gate ─► BodyRoom ─► SchemaService
 *   limits,     other sites,     login,   memory to
 *   deadlines   media type       rights   parse bodies
 * </pre>
 */
package io.ottla.broker.schemas.http;
