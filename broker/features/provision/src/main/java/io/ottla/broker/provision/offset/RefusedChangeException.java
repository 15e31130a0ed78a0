package io.ottla.broker.provision.offset;

import io.ottla.broker.peer.client.Reply;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;

/** A change that the cluster's state or a broker does not allow. The message is for the user. */
public final class RefusedChangeException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    public enum Kind {
        FORBIDDEN,
        NOT_FOUND,
        /** The state forbids the change, as the members of a group do. */
        CONFLICT,
        /** A later attempt may succeed. */
        UNAVAILABLE,
        REJECTED;

        public static Kind of(Reply<?> failure) {
            ErrorCode error = failure.error();
            return switch (error) {
                case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, GROUP_ID_NOT_FOUND -> NOT_FOUND;
                case TOPIC_ALREADY_EXISTS, NON_EMPTY_GROUP, UNKNOWN_MEMBER_ID -> CONFLICT;
                default -> failure.isForbidden() ? FORBIDDEN : error.isRetriable() ? UNAVAILABLE : REJECTED;
            };
        }
    }

    public RefusedChangeException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Returns the value of a reply, unless the reply is an error. */
    static <T> T check(String subject, Reply<T> reply) throws RefusedChangeException {
        if (!reply.isOk()) {
            throw new RefusedChangeException(Kind.of(reply), subject + ": " + reply.reason());
        }
        return reply.value();
    }

    public Kind kind() {
        return kind;
    }
}
