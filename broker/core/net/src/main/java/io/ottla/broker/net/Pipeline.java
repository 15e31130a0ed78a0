package io.ottla.broker.net;

/**
 * The kinds of requests that one connection may have in flight together. A request is handled at once if all unanswered
 * requests are in its pipeline. Otherwise it waits for their answers. So no answer shows an older state than the one
 * before it, and no request changes the answer to an earlier one.
 */
public enum Pipeline {
    /** Requests that are handled alone. */
    NONE,
    /** Writes of records. A partition takes them in their order, and each answer tells only of its own records. */
    RECORDS,
    /** Commits of offsets. A coordinator takes them in their order, and the answers have only errors. */
    COMMITS,
    /** Calls between nodes. They share a connection, but their callers are independent of each other. */
    NODES
}
