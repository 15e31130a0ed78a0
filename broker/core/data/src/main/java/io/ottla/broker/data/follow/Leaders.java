package io.ottla.broker.data.follow;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.Map;

/** Sends a shard's requests to the brokers that lead partitions. Outcomes are reported on the shard. */
interface Leaders {

    /** Receives the outcome of a request. */
    interface Receiver<R> {
        void accept(Outcome<R> outcome, ShardTurn turn);
    }

    /** Returns the way to the same leaders for replicas that catch up. Its requests hold up none of these. */
    Leaders forCatchUp();

    /** The answer is valid until the next fetch, or the end of the session. Other answers then reuse its memory. */
    void fetch(int leader, FetchRequest request, Receiver<FetchResponse> then);

    /**
     * Ends the wait of a fetch: asks the leader to answer now, even without records. Leaders other than Ottla may
     * ignore this.
     */
    default void endWait(int leader) {}

    /** Tells that the shard has nothing to fetch for now. No fetch may be open, and the next one begins a session. */
    default void endSession(int leader) {}

    /** The ends of a leader's log. */
    enum End {
        EARLIEST(-2),
        LATEST(-1);

        final long timestamp;

        End(long timestamp) {
            this.timestamp = timestamp;
        }
    }

    /**
     * Asks a leader where its log begins or ends.
     *
     * @param then gets {@link Outcome.Answered} with the offset, or another outcome if the request failed
     */
    void offset(int leader, TopicPartition partition, int leaderEpoch, End end, Receiver<Long> then);

    /**
     * Asks a leader where several logs start.
     *
     * @param then gets no offset for a partition with an error. If this broker may not describe the topic, the offset is
     *     {@link Long#MAX_VALUE}, which contradicts no fetch response: Kafka's replication works without that right
     */
    void logStarts(int leader, Map<TopicPartition, Integer> leaderEpochs, Receiver<Map<TopicPartition, Long>> then);

    /** Like {@link #offset}, but asks where the records of {@code epoch} and of all earlier epochs end. */
    void endOfEpoch(int leader, TopicPartition partition, int leaderEpoch, int epoch, Receiver<Long> then);

    /** Reports a response that the network has probably corrupted. */
    void refused(int leader, String why);

    /** Reports a refusal by the leader. Another broker may have taken over its address. */
    void lookAgain(int leader);
}
