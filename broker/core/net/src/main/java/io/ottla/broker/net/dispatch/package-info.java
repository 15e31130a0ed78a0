/**
 * The steps that each request takes: check the API and its version, read header and body, check the client's rights,
 * call the handler, apply the client's request quota, and answer. Start with
 * {@link io.ottla.broker.net.dispatch.Dispatcher}.
 *
 * <p>Each API has a handler in a package of its own under {@code io.ottla.broker.api}. ApiVersions lists the APIs
 * that have a handler.
 *
 * <p>A costly request takes three shared resources, each from a {@code SharedLimit}:
 *
 * <pre>
 *   decode ─► estimate ─► heap ─► thread ─► handle, in steps ─► memory ─► thread ─► encode ─► send
 *                         └─ waits with only its frame          └─ waits, and keeps its heap
 * </pre>
 *
 * <p>Time follows memory, so the estimate of the heap also decides if the request leaves the I/O loop. All requests
 * take the resources in this order and no thread waits for them, so requests cannot block each other. A response takes
 * its memory only after the earlier responses of its connection. Equal requests do not share a response, since each
 * must see all that was committed before it arrived.
 */
package io.ottla.broker.net.dispatch;
