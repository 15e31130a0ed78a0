package io.ottla.controller.raft;

/**
 * The times that a member of the quorum waits, in milliseconds. Kafka's defaults are the values of {@link #DEFAULTS}.
 *
 * @param electionMs how long it waits for a leader before it stands for election ({@code
 *     controller.quorum.election.timeout.ms}). The real wait is random, and up to twice as long. Two members then
 *     rarely stand at once
 * @param fetchMs how long it waits for an answer of the leader before it considers the leader lost ({@code
 *     controller.quorum.fetch.timeout.ms})
 * @param requestMs how long it waits for the answer to one request ({@code controller.quorum.request.timeout.ms})
 * @param retryMs how long it waits after a failed request before it sends the next one ({@code
 *     controller.quorum.retry.backoff.ms})
 * @param foundingMs how long a majority of empty voters waits for the rest, before it founds a cluster without them
 */
public record RaftTimeouts(int electionMs, int fetchMs, int requestMs, int retryMs, long foundingMs) {
    public static final String FOUNDING_KEY = "ottla.founding.timeout.ms";

    public static final RaftTimeouts DEFAULTS = new RaftTimeouts(1_000, 2_000, 2_000, 20);

    /** The longest that a leader keeps a fetch waiting for new records, whatever the fetch allows. */
    static final int FETCH_WAIT_MAX_MS = 10_000;

    public RaftTimeouts(int electionMs, int fetchMs, int requestMs, int retryMs) {
        this(electionMs, fetchMs, requestMs, retryMs, Abstention.FOUNDING_PATIENCE_MS);
    }

    /** A leader resigns after this time without fetches from a majority. */
    int leaderMs() {
        return fetchMs * 3 / 2;
    }

    /** When a voter has not fetched for this time, the leader announces itself to the voter again. */
    int reminderMs() {
        return fetchMs / 2;
    }
}
