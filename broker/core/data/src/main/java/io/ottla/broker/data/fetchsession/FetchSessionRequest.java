package io.ottla.broker.data.fetchsession;

import java.util.List;

/**
 * The part of a fetch request that is about its session.
 *
 * @param epoch {@link #INITIAL_EPOCH} opens a session. {@link #FINAL_EPOCH} fetches without a session, and closes the
 *     old session. Any other value is the number of the request within its session
 */
public record FetchSessionRequest(
        int sessionId,
        int epoch,
        boolean usesTopicIds,
        boolean fromFollower,
        List<FetchPartition> partitions,
        List<FetchTarget> forgotten) {
    public static final int NO_SESSION_ID = 0;
    public static final int INITIAL_EPOCH = 0;
    public static final int FINAL_EPOCH = -1;

    /** True if the request names all its partitions. Only a request within a session may leave some out. */
    boolean isFull() {
        return epoch == INITIAL_EPOCH || epoch == FINAL_EPOCH;
    }

    /** The epoch of the next request. Epochs count up from 1 and wrap around to 1. */
    static int epochAfter(int epoch) {
        if (epoch < 0) {
            return FINAL_EPOCH;
        }
        return epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }
}
