package io.ottla.broker.data.share.state;

import java.util.function.Consumer;

/**
 * Reads and changes the stored states of share partitions, on whichever broker their coordinators are. Any thread may
 * call it.
 *
 * <p>Each call gets exactly one answer, on any thread, and perhaps before it returns. A change is answered when it is
 * committed. While the coordinator is loading, moving or out of reach, a call is repeated for some seconds. It then
 * fails with {@code COORDINATOR_NOT_AVAILABLE}, although its change may have been made. Calls that are open at the same
 * time may overtake each other.
 */
public interface ShareStates {
    /** The topic that holds the states. */
    String TOPIC = "__share_group_state";

    /** Stands for a start offset or a count that is not known. */
    int UNKNOWN = -1;

    /**
     * The epoch of a state that replaces a lost one. An initialization with it at offset 0 changes no state that exists,
     * since a deposed coordinator may have missed it.
     */
    int RESTORED_EPOCH = 0;

    /**
     * Creates the state, or replaces it by an empty one. Fails with {@code FENCED_STATE_EPOCH} if the stored epoch is
     * higher.
     *
     * @param startOffset {@link #UNKNOWN} lets the partition's leader choose it
     */
    void initialize(SharePartitionKey key, int stateEpoch, long startOffset, Consumer<StateAnswer<Void>> then);

    /**
     * Reads the state for the partition's leader, and fences earlier leaders. Fails with {@code FENCED_LEADER_EPOCH} if
     * a later one has read it, and with {@code INVALID_REQUEST} if there is no state.
     */
    void read(SharePartitionKey key, int leaderEpoch, Consumer<StateAnswer<ShareState>> then);

    /** Changes the state. Fails like {@link #read}, or with {@code FENCED_STATE_EPOCH} after a new initialization. */
    void write(SharePartitionKey key, StateWrite write, Consumer<StateAnswer<Void>> then);

    /** Deletes the state, if there is one. The states of a deleted topic go by themselves. */
    void delete(SharePartitionKey key, Consumer<StateAnswer<Void>> then);

    /** Reads how far the group has come, and fences no leader. */
    void summary(SharePartitionKey key, Consumer<StateAnswer<StateSummary>> then);
}
