package io.ottla.broker.console.request;

import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.provision.offset.RefusedChangeException;

/** Thrown when the console refuses a request or cannot answer it. The user gets the message. */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    public static final int UNAUTHORIZED = 401;
    public static final int FORBIDDEN = 403;
    public static final int CONFLICT = 409;
    public static final int UNAVAILABLE = 503;

    /** The status for a message that is damaged, and for all that a broker does not accept. */
    public static final int BAD_MESSAGE = 422;

    private final int status;

    /** @param status the HTTP status */
    public Refusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    public int status() {
        return status;
    }

    /**
     * A refusal with Kafka's reason.
     *
     * @param status the HTTP status, unless the user lacks a right
     */
    public static Refusal of(int status, String subject, Reply<?> reply) {
        return new Refusal(reply.isForbidden() ? FORBIDDEN : status, subject + ": " + reply.reason());
    }

    /** Returns a broker's answer, or throws a refusal if it is an error. */
    public static <T> T check(String subject, Reply<T> reply) throws Refusal {
        if (!reply.isOk()) {
            throw new Refusal(statusOf(RefusedChangeException.Kind.of(reply)), subject + ": " + reply.reason());
        }
        return reply.value();
    }

    public static Refusal of(RefusedChangeException refusal) {
        return new Refusal(statusOf(refusal.kind()), refusal.getMessage());
    }

    private static int statusOf(RefusedChangeException.Kind kind) {
        return switch (kind) {
            case FORBIDDEN -> FORBIDDEN;
            case NOT_FOUND -> 404;
            case CONFLICT -> CONFLICT;
            case UNAVAILABLE -> UNAVAILABLE;
            case REJECTED -> BAD_MESSAGE;
        };
    }

    public static Refusal wrongLogin() {
        return new Refusal(UNAUTHORIZED, "the broker refuses this name and password");
    }

    public static Refusal noRegistry() {
        return notFound("this broker has no schema registry: set ottla.schemas.listener");
    }

    /** The facts behind a plan have changed since its preview. */
    public static Refusal outdated(String cause) {
        return new Refusal(CONFLICT, "nothing was changed, because " + cause + ": make a new preview");
    }

    public static Refusal wrong(String message) {
        return new Refusal(400, message);
    }

    public static Refusal notFound(String message) {
        return new Refusal(404, message);
    }

    public static Refusal unavailable(String message) {
        return new Refusal(UNAVAILABLE, message);
    }
}
