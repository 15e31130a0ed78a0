/**
 * {@code OwnLogins} belongs to {@code security.sasl}. It lies here because programs reach it through {@code Settings},
 * and are compiled against this name.
 */
package io.ottla.broker.sasl;
