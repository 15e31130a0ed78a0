/**
 * {@code OwnLogins} belongs to {@code security.sasl}. It lies here because programs reach it through {@code Settings},
 * and are compiled against this name. The other types are deprecated views for the programs of the second
 * pre-release.
 */
package io.ottla.broker.sasl;
