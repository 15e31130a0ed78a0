package io.ottla.broker.api.discovery;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.Metadata;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.DescribeClusterResponse.DescribeClusterBroker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Describes the registered controllers, with or without a vote, by their addresses at the request's listener (KIP-919).
 * Controllers without an address at this listener are left out.
 *
 * <p>The voters stand in while this node knows no registrations: before it has read the metadata, and below {@code
 * metadata.version} 3.7.
 */
record ControllerMembers(Metadata metadata) implements ClusterMembers {
    private static final int NO_CONTROLLER = -1;

    @Override
    public Kind kind() {
        return Kind.CONTROLLER;
    }

    @Override
    public DescribeClusterResponse describe(RequestContext context, boolean includesFenced) {
        QuorumInfo quorum = metadata.quorum();
        List<DescribeClusterBroker> controllers = new ArrayList<>();
        endpointsById(quorum)
                .forEach((id, endpoints) ->
                        at(id, endpoints, context.connection().listenerName()).ifPresent(controllers::add));
        int leaderId = quorum.leaderId().orElse(NO_CONTROLLER);
        boolean isListed = controllers.stream().anyMatch(controller -> controller.brokerId() == leaderId);
        return new DescribeClusterResponse()
                .clusterId(metadata.image().clusterId())
                .controllerId(isListed ? leaderId : NO_CONTROLLER)
                .brokers(controllers);
    }

    private Map<Integer, Collection<ListenerEndpoint>> endpointsById(QuorumInfo quorum) {
        Map<Integer, Collection<ListenerEndpoint>> endpoints = new TreeMap<>();
        metadata.image()
                .nodes()
                .controllers()
                .forEach((id, registration) ->
                        endpoints.put(id, registration.listeners().values()));
        if (endpoints.isEmpty()) {
            quorum.voters().forEach(voter -> endpoints.put(voter.id(), voter.endpoints()));
        }
        return endpoints;
    }

    /** A controller's address at a listener, if it has one there. */
    private static Optional<DescribeClusterBroker> at(int id, Collection<ListenerEndpoint> endpoints, String listener) {
        return endpoints.stream()
                .filter(endpoint -> endpoint.listener().equals(listener))
                .findFirst()
                .map(endpoint -> new DescribeClusterBroker()
                        .brokerId(id)
                        .host(endpoint.host())
                        .port(endpoint.port()));
    }
}
