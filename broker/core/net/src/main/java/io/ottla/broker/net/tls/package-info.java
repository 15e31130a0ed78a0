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
 */
package io.ottla.broker.net.tls;
