package io.ottla.broker.coordinator.runtime;

/**
 * The coordinator that asked for an effect. An effect is work outside of the coordinator, for example a request to
 * another broker.
 *
 * @param <C> the commands that the coordinator takes
 */
public interface EffectOrigin<C> {
    /** The leader epoch of the coordinator's partition. Call it only within {@link CoordinatorKind#carryOut}. */
    int leaderEpoch();

    /** Moves the start of the coordinator's log forward, soon. Does nothing if the offset is not committed. */
    void deleteRecordsBefore(long offset);

    /**
     * Sends the effect's result to the coordinator as a command. Any thread may call this. If the coordinator has
     * ended, the result is dropped, and the next coordinator asks for the effect itself.
     */
    void tell(C command);
}
