package io.ottla.broker.coordinator.runtime;

/**
 * Work outside of a coordinator, such as writing the markers of a transaction. A decision asks for the work. {@link
 * CoordinatorKind#carryOut} does it after the decision is committed.
 *
 * <p>If the coordinator ends first, the work is lost. So a coordinator asks for important work again: after its next
 * start, and when a timer fires.
 */
public interface Effect {}
