/**
 * Config providers (KIP-297) take values for a node's settings, such as passwords, from files and environment
 * variables. Only variables in the node's own settings are replaced. Otherwise, clients could read the node's files.
 */
package io.ottla.broker.config.provider;
