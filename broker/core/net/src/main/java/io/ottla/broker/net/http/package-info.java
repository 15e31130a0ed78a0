/**
 * The HTTP server of the console, the schema registry, the REST proxy, the metrics and the control for tests.
 *
 * <pre>
 *   the port's I/O loop                                       a thread for each request
 *
 *   socket ─► TLS ─► HttpConnection ─► RequestReader ─ head, body ─► HttpExchange ─► handler
 *      ▲                  │                                              │
 *      └───────────────── │ ────────── ResponseSender ◄─── response ─────┘
 *                         ▼
 *                     Occupancy: connections, their memory, and which has stalled longest
 * </pre>
 *
 * <p>Only the loop waits for the bytes of a handshake, of a head, or of a response that the client does not read. A
 * connection has one request at a time, and reads its body only if the handler asks for it. At a limit of {@link
 * io.ottla.broker.net.http.HttpLimits}, the connection that has stalled longest gives way.
 *
 * <p>The bytes of an unfinished request lie in the port's pool of direct memory. On the heap, they would reach the old
 * generation before their connection is evicted, and a flood would make the heap grow to its limit.
 *
 * <p>A node without HTTP ports loads none of these classes.
 */
package io.ottla.broker.net.http;
