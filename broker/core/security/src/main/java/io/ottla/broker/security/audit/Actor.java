package io.ottla.broker.security.audit;

import io.ottla.broker.net.dispatch.OwnCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.configdef.ConfigDescriptions;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.budget.Sender;
import java.util.Optional;

/**
 * The author of a change. Immutable.
 *
 * @param user a principal, such as {@code User:alice}
 * @param address that of the client, also if a broker has forwarded its request
 * @param clientId the name that the client gives itself
 */
public record Actor(String user, String address, String clientId) {
    /** This node, which has neither a login nor an address when it asks itself. */
    public static final Actor THIS_NODE = new Actor(null, null, OwnCall.CLIENT_ID);

    public static Actor of(RequestContext context) {
        return OwnCall.made(context)
                ? THIS_NODE
                : new Actor(
                        context.principal().toString(),
                        context.connection().remote().getAddress().getHostAddress(),
                        context.clientId());
    }

    /** The client that is charged for the change; empty for this node. */
    public Optional<Sender.Source> client() {
        return user == null ? Optional.empty() : Optional.of(this::sender);
    }

    private Sender sender() {
        return user.equals(Principal.ANONYMOUS.toString())
                ? Sender.withoutLogin(address, clientId)
                : Sender.ofUser(user);
    }

    /** Begins the line for a kind of change, such as {@code topic-created}. */
    public AuditLine did(String change) {
        return new AuditLine()
                .with("user", user)
                .with("address", address)
                .with("client", clientId)
                .with("change", change);
    }

    /** Returns the line for one key of a resource. A value is null where the key is not set. */
    public AuditLine changedSetting(ConfigResource resource, String key, String from, String to) {
        return did("setting-changed")
                .with("type", resource.type().name())
                .with("name", resource.name())
                .with("key", key)
                .with("from", ConfigDescriptions.withoutSecrets(resource, key, from))
                .with("to", ConfigDescriptions.withoutSecrets(resource, key, to));
    }
}
