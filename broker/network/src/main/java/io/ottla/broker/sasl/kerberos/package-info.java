/** Deprecated views of {@code security.kerberos}, for programs that were compiled against the second pre-release. */
package io.ottla.broker.sasl.kerberos;
