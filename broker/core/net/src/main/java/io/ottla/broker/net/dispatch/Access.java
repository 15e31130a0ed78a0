package io.ottla.broker.net.dispatch;

import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.AclStore;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Standing;
import io.ottla.wire.header.RequestHeader;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The rights of the client that sent a request. They can change between two calls. For example, a long poll can lose a
 * right while it waits. Any thread may ask, unless the answers {@link #waits wait} for a plug-in.
 */
public interface Access {
    /** The rights of every client on a broker without an authorizer. */
    Access UNLIMITED = new Unlimited();

    /** The rights of a broker that has an authorizer, and asks itself. It may do everything, and ACLs are in force. */
    Access OWN = new Unlimited();

    /** True if the broker has no authorizer. Then every client may do everything. */
    default boolean isUnlimited() {
        return false;
    }

    /**
     * True if the answers come from a plug-in, for which no I/O loop and no shard may wait. A request's handler is then
     * called on a thread that may wait. Later steps ask within {@link #run}. Other threads get only the answers that
     * this request has had before, and a refusal for any other question.
     */
    default boolean waits() {
        return false;
    }

    /** Runs a step that asks for rights: at once, or on another thread if this one may not wait for the answers. */
    default void run(Runnable step, Consumer<Throwable> onFailure) {
        try {
            step.run();
        } catch (RuntimeException e) {
            onFailure.accept(e);
        }
    }

    /** The authorizer's own store of ACLs; empty if requests about ACLs go straight to the cluster's metadata. */
    default Optional<AclStore> ownAcls() {
        return Optional.empty();
    }

    /** Empty unless the built-in authorizer decides. */
    default Optional<Standing> standing() {
        return Optional.empty();
    }

    /** The first operation that {@link #may} has refused in this request. */
    default Optional<Denial> denial() {
        return Optional.empty();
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
     * @param header the header of the inner request
     */
    Access of(Principal principal, InetAddress address, RequestHeader header);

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
            return this == UNLIMITED;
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
        public Access of(Principal principal, InetAddress address, RequestHeader header) {
            return this;
        }

        @Override
        public int allowed(int operations, ResourceKind kind, String name) {
            return operations;
        }
    }
}
