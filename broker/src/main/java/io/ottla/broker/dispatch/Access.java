package io.ottla.broker.dispatch;

import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import java.net.InetAddress;

/**
 * The rights of the client that sent a request. They can change between two calls. For example, a long poll can lose a
 * right while it waits. Any thread may ask.
 */
public interface Access {
    /** The rights of every client on a broker without an authorizer. */
    Access UNLIMITED = new Unlimited();

    /** True if the broker has no authorizer. Then every client may do everything. */
    default boolean isUnlimited() {
        return false;
    }

    /** Tells if the client may do what it asks for. A refusal appears in the audit log. */
    boolean may(Operation operation, ResourceKind kind, String name);

    /**
     * Like {@link #may}, but a refusal does not appear in the audit log. For resources that the client has not named,
     * such as those in a list of all topics.
     */
    boolean sees(Operation operation, ResourceKind kind, String name);

    /** Tells if the client may perform the operation on at least one resource of a kind. */
    boolean mayWithAny(Operation operation, ResourceKind kind);

    /**
     * Returns the rights of another client, whose request is inside an Envelope request.
     *
     * @param api the API of the inner request
     */
    Access of(Principal principal, InetAddress address, ApiKey api);

    default boolean may(Operation operation) {
        return may(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
    }

    default boolean sees(Operation operation) {
        return sees(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
    }

    /** Returns the subset of {@code operations} that the client may perform on a resource. Each operation is a bit. */
    default int allowed(int operations, ResourceKind kind, String name) {
        int allowed = 0;
        for (Operation operation : Operation.values()) {
            if ((operations & operation.bit()) != 0 && sees(operation, kind, name)) {
                allowed |= operation.bit();
            }
        }
        return allowed;
    }

    /** Allows everything. */
    final class Unlimited implements Access {
        private Unlimited() {}

        @Override
        public boolean isUnlimited() {
            return true;
        }

        @Override
        public boolean may(Operation operation, ResourceKind kind, String name) {
            return true;
        }

        @Override
        public boolean sees(Operation operation, ResourceKind kind, String name) {
            return true;
        }

        @Override
        public boolean mayWithAny(Operation operation, ResourceKind kind) {
            return true;
        }

        @Override
        public Access of(Principal principal, InetAddress address, ApiKey api) {
            return this;
        }

        @Override
        public int allowed(int operations, ResourceKind kind, String name) {
            return operations;
        }
    }
}
