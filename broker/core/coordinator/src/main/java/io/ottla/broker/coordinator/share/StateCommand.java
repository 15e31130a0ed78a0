package io.ottla.broker.coordinator.share;

import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.data.share.state.StateWrite;

/** A command to a share coordinator. {@link io.ottla.broker.data.share.state.ShareStates} describes the requests. */
public sealed interface StateCommand {

    /**
     * A request about one share partition.
     *
     * @param <T> the value in its answer
     */
    sealed interface Request<T> extends StateCommand {
        SharePartitionKey key();
    }

    record Initialize(SharePartitionKey key, int stateEpoch, long startOffset) implements Request<Void> {}

    record Read(SharePartitionKey key, int leaderEpoch) implements Request<ShareState> {}

    record Write(SharePartitionKey key, StateWrite change) implements Request<Void> {}

    record Delete(SharePartitionKey key) implements Request<Void> {}

    record Summarize(SharePartitionKey key) implements Request<StateSummary> {}

    record ClusterChanged(boolean hasDeletedTopics) implements StateCommand {}
}
