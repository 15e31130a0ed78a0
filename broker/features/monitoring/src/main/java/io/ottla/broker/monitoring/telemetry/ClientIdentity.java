package io.ottla.broker.monitoring.telemetry;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.wire.io.Uuid;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * The sender of a request for client metrics.
 *
 * @param instanceId tells apart clients with the same client id. A client gets it from the first broker that it asks
 */
public record ClientIdentity(Uuid instanceId, String softwareName, String softwareVersion, RequestContext request) {

    /** The client's address and user. Unlike its ids, it cannot choose them freely. */
    String sender() {
        return request.connection().remote().getAddress().getHostAddress() + " "
                + request.principal().name();
    }

    /** The values that the {@code match} of a subscription can name. */
    Map<String, String> selectors() {
        InetSocketAddress source = request.connection().remote();
        return Map.of(
                "client_instance_id", instanceId.toString(),
                "client_id", request.clientId(),
                "client_software_name", softwareName,
                "client_software_version", softwareVersion,
                "client_source_address", source.getAddress().getHostAddress(),
                "client_source_port", Integer.toString(source.getPort()));
    }
}
