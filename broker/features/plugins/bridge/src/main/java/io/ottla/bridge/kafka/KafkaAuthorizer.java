package io.ottla.bridge.kafka;

import io.ottla.bridge.HostedAuthorizer;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclStore;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/** Asks an {@link Authorizer}. It gets Kafka's own {@link RequestContext}, since some authorizers cast to that. */
final class KafkaAuthorizer implements HostedAuthorizer {
    private static final String KEY = "authorizer.class.name";

    private final Authorizer authorizer;
    private final Map<String, SecurityProtocol> protocols = new ConcurrentHashMap<>();
    private volatile Optional<MetadataAcls> metadata = Optional.empty();
    private volatile String betweenBrokers = "";

    private record ServerInfo(
            ClusterResource clusterResource,
            int brokerId,
            Collection<Endpoint> endpoints,
            Endpoint interBrokerEndpoint,
            Collection<String> earlyStartListeners)
            implements AuthorizerServerInfo {}

    KafkaAuthorizer(Map<String, String> given) throws ReflectiveOperationException {
        authorizer = Instances.configured(given.get(KEY), Authorizer.class, given);
        if (Instances.isA(authorizer, "org.apache.kafka.common.metrics.Monitorable")) {
            // Kafka's StandardAuthorizer and its subclasses fail without a place for their metrics.
            Plugin.wrapInstance(authorizer, new Metrics(), KEY);
        }
    }

    @Override
    public CompletableFuture<Void> start(
            String clusterId, int nodeId, List<ListenerEndpoint> listeners, ActiveController controller) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (ListenerEndpoint each : listeners) {
            SecurityProtocol protocol = SecurityProtocol.forId(each.securityProtocol());
            protocols.put(each.listener(), protocol);
            endpoints.add(new Endpoint(each.listener(), protocol, each.host(), each.port()));
        }
        if (Instances.isA(authorizer, "org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer")) {
            metadata = Optional.of(MetadataAcls.attach(authorizer, controller));
        }
        betweenBrokers = listeners.getFirst().listener();
        var info = new ServerInfo(new ClusterResource(clusterId), nodeId, endpoints, endpoints.getFirst(), List.of());
        return CompletableFuture.allOf(authorizer.start(info).values().stream()
                .map(CompletionStage::toCompletableFuture)
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void follow(Map<Uuid, Acl> acls) {
        // A lambda would load MetadataAcls, which needs the jar kafka-metadata.
        if (metadata.isPresent()) {
            metadata.get().follow(acls);
        }
    }

    @Override
    public boolean allows(HostedAuthorizer.Request request, HostedAuthorizer.Question question, boolean logsRefusal) {
        var resource = new ResourcePattern(
                ResourceType.fromCode(question.kind().code()), question.name(), PatternType.LITERAL);
        var action = new Action(AclOperation.fromCode(question.operation().code()), resource, 1, true, logsRefusal);
        return authorizer.authorize(context(request), List.of(action)).getFirst() == AuthorizationResult.ALLOWED;
    }

    @Override
    public boolean allowsWithAny(HostedAuthorizer.Request request, Operation operation, ResourceKind kind) {
        return authorizer.authorizeByResourceType(
                        context(request), AclOperation.fromCode(operation.code()), ResourceType.fromCode(kind.code()))
                == AuthorizationResult.ALLOWED;
    }

    @Override
    public AclStore acls(HostedAuthorizer.Request request) {
        return new KafkaAcls(authorizer, context(request));
    }

    private RequestContext context(HostedAuthorizer.Request request) {
        var header = request.header();
        var connection = request.connection();
        return new RequestContext(
                new RequestHeader(
                        apiOf(header.requestApiKey()),
                        header.requestApiVersion(),
                        Objects.requireNonNullElse(header.clientId(), ""),
                        header.correlationId()),
                // Kafka's form. The 0 stands for its network thread.
                text(connection.local()) + "-" + text(connection.client()) + "-0-" + connection.id(),
                connection.client().getAddress(),
                Optional.of(connection.client().getPort()).filter(port -> port != 0),
                KafkaTypes.principal(request.principal()),
                new ListenerName(connection.listener()),
                protocols.get(connection.listener()),
                new ClientInformation(connection.softwareName(), connection.softwareVersion()),
                connection.listener().equals(betweenBrokers));
    }

    private static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    /** Kafka lacks LogReports. It passes as a heartbeat, which has the same sender and needs the same right. */
    private static ApiKeys apiOf(short id) {
        return ApiKeys.hasId(id) ? ApiKeys.forId(id) : ApiKeys.BROKER_HEARTBEAT;
    }

    @Override
    public void close() throws IOException {
        authorizer.close();
    }
}
