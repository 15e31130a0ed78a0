/**
 * Makes keys and certificates to try out TLS. {@code ottla certificates} writes them to these files:
 *
 * <pre>
 *   Authority ─ signs ─► Identity of the brokers ─► broker.pem   broker.properties
 *       │      └───────► Identity of a client   ─► client.pem   client.properties
 *       └──────────────────────────────────────► ca.pem
 * </pre>
 *
 * <p>{@code ottla init} gets a {@code HostCertificate} for each node from a {@code CertificateSource}.
 *
 * <p>A running broker uses nothing of this package.
 */
package io.ottla.broker.cli.certificate;
