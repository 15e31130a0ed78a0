package io.ottla.broker.dispatch.quota;

/**
 * The clients that share one quota. Together they may use, for example, 1 MB a second.
 *
 * @param user the user of these clients; empty for all users
 * @param clientId the client id of these clients; empty for all client ids
 */
record Holder(String user, String clientId) {}
