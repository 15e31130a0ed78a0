package io.ottla.bridge;

import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclStore;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.Uuid;
import java.io.Closeable;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** An authorizer that is a plug-in. Call it through {@link PluginThreads}. */
public interface HostedAuthorizer extends Closeable {
    /**
     * Starts the authorizer. The result completes when it is ready for all listeners.
     *
     * @param endpoints the listener between brokers first, if the node has one
     */
    CompletableFuture<Void> start(
            String clusterId, int nodeId, List<ListenerEndpoint> endpoints, ActiveController controller);

    /** Passes on the ACLs of the metadata log, if the authorizer keeps its ACLs there. One call at a time. */
    void follow(Map<Uuid, Acl> acls);

    boolean allows(Request request, Question question, boolean logsRefusal);

    boolean allowsWithAny(Request request, Operation operation, ResourceKind kind);

    AclStore acls(Request request);

    record Question(Operation operation, ResourceKind kind, String name) {}

    /** The request that needs a right. */
    record Request(Identity principal, Connection connection, RequestHeader header) {}

    /** @param client has the port 0 if a broker has forwarded the request */
    record Connection(
            long id,
            String listener,
            InetSocketAddress local,
            InetSocketAddress client,
            String softwareName,
            String softwareVersion) {}
}
