package io.ottla.storage.budget;

/**
 * The state of one kind that a client has added on this node since its start, and that the node still keeps.
 *
 * @param holder the form for messages, such as {@code User:alice} or {@code client job-* at 10.0.0.7}
 * @param bytes an estimate
 */
public record Holding(StateKind kind, String holder, long bytes) {}
