/**
 * Makes keys and certificates to try out TLS. {@code ottla certificates} writes them to these files:
 *
 * <pre>
 *   Authority ─ signs ─► Identity of the brokers ─► broker.pem   broker.properties
 *       │      └───────► Identity of a client   ─► client.pem   client.properties
 *       └──────────────────────────────────────► ca.pem
 * </pre>
 *
 * <p>A running broker uses nothing of this package but {@link io.ottla.broker.net.tls.Der}.
 */
package io.ottla.broker.cli.certificate;
