/**
 * The steps that each request takes: check the API and its version, read header and body, check the client's rights,
 * call the handler, apply the client's request quota, and answer. Start with
 * {@link io.ottla.broker.net.dispatch.Dispatcher}.
 *
 * <p>Each API has a handler in a package of its own under {@code io.ottla.broker.api}. ApiVersions lists the APIs
 * that have a handler.
 */
package io.ottla.broker.net.dispatch;
