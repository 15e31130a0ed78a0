package io.ottla.broker.control.quorum;

import io.ottla.controller.configdef.HostAndPort;
import java.util.List;

/**
 * How a node reaches the controllers.
 *
 * @param listener the name of the controllers' listener
 * @param requestMs how long a request waits for its answer ({@code controller.quorum.request.timeout.ms})
 * @param bootstrapServers the addresses at which to look for a controller that has moved
 */
public record QuorumRoute(String listener, int requestMs, List<HostAndPort> bootstrapServers) {}
