/**
 * Kerberos for logins by GSSAPI. The JDK implements the protocol. A broker without GSSAPI does not load the JDK's
 * Kerberos classes.
 *
 * <pre>
 *   clients' tickets ──► KerberosService ──alice/host@REALM──► ShortNames ──► alice
 *                              │                                   └─ a NameRule for each configured rule
 *                              ├─ key tab
 *                              │
 *   other nodes      ◄── KerberosTickets ◄──► Kerberos server
 * </pre>
 */
package io.ottla.broker.security.kerberos;
