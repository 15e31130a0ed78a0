/**
 * The commands' client for any registry with Confluent's API. {@code RegistrySettings} decides which registry is asked,
 * and which login it may get. One thread runs all of it.
 *
 * <pre>
 *  RemoteSchemas ──► Subjects ──► RegistryClient
 *  parses, caches    routes       HTTP, logins
 * </pre>
 */
package io.ottla.tools.registry;
