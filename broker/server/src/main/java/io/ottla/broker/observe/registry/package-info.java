/**
 * The HTTP endpoint of the schema registry.
 *
 * <pre>
 *   connection ─► Exchanges ─► RegistryGuard ─► Gate ─► BodyRoom ─► SchemaService
 *                 a thread,    other sites,     login,   memory for
 *                 a deadline   media type       rights   bodies
 * </pre>
 */
package io.ottla.broker.observe.registry;
