/**
 * Config providers (KIP-297) take values for a node's settings, such as passwords, from files and environment
 * variables. Only variables in the node's own settings are replaced. Otherwise, clients could read the node's files.
 *
 * <p>There is one exception: a dynamic change may give a listener's key store or trust store the variables that the
 * broker's own settings have for that key. The errors of providers never show a value.
 */
package io.ottla.broker.config.provider;
