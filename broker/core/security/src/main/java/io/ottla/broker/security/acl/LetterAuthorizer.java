package io.ottla.broker.security.acl;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.Denial;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.session.Session;
import io.ottla.controller.access.AclStore;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Standing;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.LetterTopics;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.RequestHeader;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Adds two rules about {@link LetterTopics} to any authorizer. Nobody has asked for these topics, so no ACL was written
 * with them in mind.
 *
 * <ul>
 *   <li>Reading one also needs Read on its source, and any other use Describe, since its name tells the source. If the source is unknown, it needs Alter on the cluster, with which a
 *       user can grant any right.
 *   <li>Brokers, known by their right ClusterAction, may create, configure and write them.
 * </ul>
 */
public record LetterAuthorizer(Authorizer inner, Supplier<ClusterImage> images) implements Authorizer {
    @Override
    public Access accessOf(Principal principal, ConnectionInfo connection, ApiKey api) {
        return around(inner.accessOf(principal, connection, api));
    }

    private Access around(Access access) {
        return access.isUnlimited() || access instanceof Rights ? access : new Rights(access, images);
    }

    @Override
    public boolean waitsFor(ConnectionInfo connection) {
        return inner.waitsFor(connection);
    }

    @Override
    public boolean waitsLater(ApiKey api) {
        return inner.waitsLater(api);
    }

    @Override
    public RequestContext admit(RequestContext context, Session session, ApiKey api) {
        RequestContext admitted = inner.admit(context, session, api);
        return new RequestContext(
                admitted.connection(),
                admitted.principal(),
                admitted.apiVersion(),
                admitted.correlationId(),
                admitted.clientId(),
                admitted.requestBytes(),
                admitted.receivedAtMs(),
                around(admitted.access()));
    }

    private record Rights(Access inner, Supplier<ClusterImage> images) implements Access {
        @Override
        public boolean may(Operation operation, ResourceKind kind, String name) {
            return (kind == ResourceKind.TOPIC && LetterTopics.includes(name))
                    ? allows(operation, name, (asked, topic) -> inner.may(asked, kind, topic))
                    : inner.may(operation, kind, name);
        }

        @Override
        public boolean sees(Operation operation, ResourceKind kind, String name) {
            return (kind == ResourceKind.TOPIC && LetterTopics.includes(name))
                    ? allows(operation, name, (asked, topic) -> inner.sees(asked, kind, topic))
                    : inner.sees(operation, kind, name);
        }

        private boolean allows(Operation operation, String letters, BiPredicate<Operation, String> rights) {
            Operation onSource = operation == Operation.READ ? Operation.READ : Operation.DESCRIBE;
            boolean isWorkOfBrokers = operation == Operation.CREATE
                    || operation == Operation.ALTER_CONFIGS
                    || operation == Operation.WRITE;
            return (isWorkOfBrokers && inner.sees(Operation.CLUSTER_ACTION))
                    || (rights.test(operation, letters) && allowsOnSource(onSource, letters, rights));
        }

        /** The source may itself hold the letters of another topic. */
        private boolean allowsOnSource(Operation operation, String letters, BiPredicate<Operation, String> rights) {
            return LetterTopics.sourceOf(letters, images.get().topics())
                    .map(source -> rights.test(operation, source)
                            && (!LetterTopics.includes(source) || allowsOnSource(operation, source, rights)))
                    .orElseGet(() -> inner.sees(Operation.ALTER));
        }

        @Override
        public boolean waits() {
            return inner.waits();
        }

        @Override
        public void run(Runnable step, Consumer<Throwable> onFailure) {
            inner.run(step, onFailure);
        }

        @Override
        public Optional<AclStore> ownAcls() {
            return inner.ownAcls();
        }

        @Override
        public Optional<Standing> standing() {
            return inner.standing();
        }

        @Override
        public Optional<Denial> denial() {
            return inner.denial();
        }

        @Override
        public boolean mayWithAny(Operation operation, ResourceKind kind) {
            return inner.mayWithAny(operation, kind);
        }

        @Override
        public Access of(Principal principal, InetAddress address, RequestHeader header) {
            return new Rights(inner.of(principal, address, header), images);
        }
    }
}
