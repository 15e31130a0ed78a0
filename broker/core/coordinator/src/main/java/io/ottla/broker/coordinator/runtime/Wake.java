package io.ottla.broker.coordinator.runtime;

/**
 * The answer to an earlier request that waits under {@code waiterKey}. It is part of a {@link CoordinatorDecision}. If
 * no request waits under this key, the runtime ignores the answer.
 */
public record Wake<R>(String waiterKey, R response) {}
