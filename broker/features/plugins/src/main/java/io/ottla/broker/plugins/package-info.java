/**
 * Lets plug-ins name clients and decide on their rights.
 *
 * <pre>
 *   I/O loop ──► a virtual thread for the request ──► the API's handler ──► shards
 *                   │ waits                              │ waits
 *                   BuiltPrincipals                      PluginRights
 * </pre>
 *
 * <p>An authorizer gets Kafka's {@code RequestContext}, with the client's software. As in Kafka, the controller learns
 * neither the software nor the port of a forwarded request. A principal builder gets Kafka's {@code ScramSaslServer}
 * only with a handler for SCRAM, and otherwise a {@code SaslServer} with the mechanism and the user.
 */
package io.ottla.broker.plugins;
