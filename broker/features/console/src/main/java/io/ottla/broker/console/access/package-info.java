/**
 * Shows ACLs, users and quotas. The console asks the brokers for them as its user, so the brokers decide who sees them.
 * The rights of a user follow from these ACLs and this node's settings, by the authorizer's own code.
 */
package io.ottla.broker.console.access;
