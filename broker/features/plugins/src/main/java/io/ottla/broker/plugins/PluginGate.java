package io.ottla.broker.plugins;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.session.Session;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.RequestHeader;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The authorizer of a node with plug-ins.
 *
 * @param builtIn decides on rights if there is no {@code plugin}
 * @param builders by the names of the listeners that have a principal builder
 * @param isForController true for the APIs that go to the active controller, which asks policies and authorizer
 */
public record PluginGate(
        Authorizer builtIn,
        Optional<PluginAuthorizer> plugin,
        Map<String, BuiltPrincipals> builders,
        Predicate<ApiKey> isForController)
        implements Authorizer {
    @Override
    public Access accessOf(Principal principal, ConnectionInfo connection, ApiKey api) {
        return accessOf(principal, connection, new RequestHeader().requestApiKey(api.id()));
    }

    private Access accessOf(Principal principal, ConnectionInfo connection, RequestHeader header) {
        return plugin.isPresent()
                ? new PluginRights(plugin.get(), principal, connection, header)
                : builtIn.accessOf(principal, connection, ApiKey.find(header.requestApiKey()));
    }

    @Override
    public boolean waitsFor(ConnectionInfo connection) {
        return plugin.isPresent() || builders.containsKey(connection.listenerName());
    }

    @Override
    public boolean waitsLater(ApiKey api) {
        return isForController.test(api);
    }

    @Override
    public RequestContext admit(RequestContext context, Session session, ApiKey api) {
        ConnectionInfo connection = context.connection();
        BuiltPrincipals builder = builders.get(connection.listenerName());
        Principal principal = builder == null ? session.principal() : builder.of(connection, session);
        RequestHeader header = new RequestHeader()
                .requestApiKey(api.id())
                .requestApiVersion(context.apiVersion())
                .correlationId(context.correlationId())
                .clientId(context.clientId());
        return new RequestContext(
                connection,
                principal,
                context.apiVersion(),
                context.correlationId(),
                context.clientId(),
                context.requestBytes(),
                context.receivedAtMs(),
                accessOf(principal, connection, header));
    }
}
