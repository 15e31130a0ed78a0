package io.ottla.broker.peer;

/**
 * The reason why a request was not sent.
 *
 * @param detail for logs: what happened, without the node's address
 * @param retryMs for how long all requests to the node are refused
 */
public record Refusal(Cause cause, String detail, long retryMs) {

    public enum Cause {
        UNKNOWN_HOST,
        /** Nothing accepts connections at the address. */
        UNREACHABLE,
        /**
         * The other side accepted the connection, and then closed it or sent nothing. Perhaps the broker is overloaded,
         * or expects TLS.
         */
        NO_GREETING,
        /**
         * The node refused this node's name and password, lacks the SASL mechanism, or did not complete the login. Or
         * this node has no token or ticket to log in with.
         */
        NO_LOGIN,
        /** The other side speaks another protocol. */
        NOT_A_BROKER,
        /** Another node has the address, perhaps one of another cluster. */
        WRONG_NODE,
        /** The node does not have the API, or has no version in common with this node. */
        UNSUPPORTED_VERSION,
        /** Too many requests, or too many bytes of requests, already wait for the other node. */
        TOO_MUCH_WAITS
    }
}
