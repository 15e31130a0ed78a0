/**
 * TLS of listeners and of connections to other nodes. {@link io.ottla.broker.net.tls.TlsEndpoints} opens one {@link
 * io.ottla.broker.net.tls.TlsEndpoint} for each listener name that uses TLS:
 *
 * <pre>
 *   TlsSettings ──► KeyStores, Pem ──► TlsContext (immutable) ──► SslHandler of each connection
 *                        ▲                   ▲
 *   files ───────────────┘                   └── swapped whole when a file or setting changes
 * </pre>
 *
 * <p>Java's TLS can serve every connection. {@code BoringSsl} needs less CPU, and takes those for which it does the
 * same: {@code BoringSslLimits} decides for a listener, and {@code ClientHello} for each of its clients.
 *
 * <p>If no listener uses TLS, none of these classes is loaded. Bouncy Castle is loaded only for a private key in a form
 * that Java lacks, by {@code OpenSslKeys}.
 *
 * <p>Each listener has its own threads for handshakes, and computes the newest handshake first. So a crowd of clients
 * gets in piece by piece, and a controller's handshake does not wait behind the crowd.
 *
 * <p>After a failed handshake of BoringSSL with another node, Java makes the further connections to that node, in case
 * it has only TLS 1.2 or another kind of key. BoringSSL does not change its keys, so {@code KeyWear} ends long
 * connections: a node reconnects after 64 GiB, and a listener closes a connection after sending 128 GiB.
 */
package io.ottla.broker.net.tls;
