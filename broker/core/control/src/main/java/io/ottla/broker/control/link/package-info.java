/**
 * The way from a broker to the active controller. A broker sends its own commands there, for example to register, or to
 * get producer ids. It also forwards the admin requests of clients.
 *
 * <pre>
 *   own commands ──► BrokerCommands ──► ToOwnController   if the active controller is always on this node
 *                                   └─► ControllerLink    if it may be on another node
 *   admin requests ──► ControllerLink.forwarding ──► EnvelopeHandler of the active controller
 * </pre>
 *
 * <p>A {@link io.ottla.broker.control.link.ControllerRegistrar} registers this node's controller with the active
 * controller.
 */
package io.ottla.broker.control.link;
