/** Deprecated views of {@code security.oauth}, for programs that were compiled against the second pre-release. */
package io.ottla.broker.sasl.jwt;
