package io.ottla.broker.observe.console;

import io.ottla.wire.api.ErrorCode;

/** Thrown when the console refuses a request or cannot answer it. The user gets the message. */
final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    static final int UNAUTHORIZED = 401;
    static final int FORBIDDEN = 403;
    static final int UNAVAILABLE = 503;

    /** The status for a message that is damaged, or that a broker does not accept. */
    static final int BAD_MESSAGE = 422;

    private final int status;

    /** @param status the HTTP status */
    Refusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    int status() {
        return status;
    }

    /**
     * A refusal with Kafka's reason.
     *
     * @param status the HTTP status, unless the user lacks a right
     */
    static Refusal of(int status, String subject, short errorCode) {
        ErrorCode error = ErrorCode.forCode(errorCode);
        return new Refusal(isForbidden(errorCode) ? FORBIDDEN : status, subject + ": " + error.text());
    }

    /** True for Kafka's errors that say that a user lacks a right. */
    static boolean isForbidden(short errorCode) {
        return errorCode == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()
                || errorCode == ErrorCode.GROUP_AUTHORIZATION_FAILED.code()
                || errorCode == ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code();
    }

    static Refusal wrongLogin() {
        return new Refusal(UNAUTHORIZED, "the broker refuses this name and password");
    }

    static Refusal wrong(String message) {
        return new Refusal(400, message);
    }

    static Refusal notFound(String message) {
        return new Refusal(404, message);
    }

    static Refusal unavailable(String message) {
        return new Refusal(UNAVAILABLE, message);
    }
}
