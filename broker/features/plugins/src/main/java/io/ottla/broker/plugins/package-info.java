/**
 * Lets plug-ins name clients and decide on their rights.
 *
 * <pre>
 *   I/O loop ──► a virtual thread for the request ──► the API's handler ──► shards
 *                   │ waits                              │ waits
 *                   BuiltPrincipals                      PluginRights
 * </pre>
 */
package io.ottla.broker.plugins;
