package io.ottla.broker.net.dispatch;

import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The part of a request that a client has the right to.
 *
 * @param <Q> the request
 * @param <R> the response
 */
public sealed interface Permit<Q, R> {

    /** The whole request. */
    record Whole<Q, R>() implements Permit<Q, R> {}

    /** Nothing. The request is answered with its failure response. */
    record Refused<Q, R>(ErrorCode error) implements Permit<Q, R> {}

    /**
     * A part of the request.
     *
     * @param request the request without its refused parts
     * @param complete changes the response. For example, it adds an error for each refused topic
     */
    record Partial<Q, R>(Q request, UnaryOperator<R> complete) implements Permit<Q, R> {}

    static <Q, R> Permit<Q, R> whole() {
        return new Whole<>();
    }

    static <Q, R> Permit<Q, R> of(boolean isAllowed, ErrorCode otherwise) {
        return isAllowed ? new Whole<>() : new Refused<>(otherwise);
    }

    /**
     * Refuses with an error that does not depend on the client's rights, such as that of a feature that is turned off.
     * Checks the rights only if {@code error} is {@link ErrorCode#NONE}.
     */
    static <Q, R> Permit<Q, R> unless(ErrorCode error, Supplier<Permit<Q, R>> rights) {
        return error == ErrorCode.NONE ? rights.get() : new Refused<>(error);
    }

    /** Needs a right to the cluster. */
    static <Q, R> Permit<Q, R> cluster(RequestContext context, Operation operation) {
        return of(context.access().may(operation), ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
    }

    /** Needs a right to a group. */
    static <Q, R> Permit<Q, R> group(RequestContext context, Operation operation, String groupId) {
        return of(context.access().may(operation, ResourceKind.GROUP, groupId), ErrorCode.GROUP_AUTHORIZATION_FAILED);
    }

    /** Needs the right to write with a transactional id. */
    static <Q, R> Permit<Q, R> transactionalId(RequestContext context, String id) {
        return of(
                context.access().may(Operation.WRITE, ResourceKind.TRANSACTIONAL_ID, id),
                ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    }

    /**
     * Returns this permit if it is refused, and otherwise the next one. Must not be called on a partial permit, because
     * the refused parts would be forgotten.
     */
    default Permit<Q, R> and(Supplier<Permit<Q, R>> next) {
        return this instanceof Refused ? this : next.get();
    }
}
