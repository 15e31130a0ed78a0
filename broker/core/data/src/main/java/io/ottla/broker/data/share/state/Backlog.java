package io.ottla.broker.data.share.state;

import java.util.concurrent.CompletableFuture;

/**
 * The records that a share group has yet to finish in a partition. Deleted records are not among them, although the
 * stored state learns of a deletion only from the group's next fetch.
 *
 * @param startOffset no record below it is left to do
 * @param doneCount the number of acknowledged and archived records from the start offset on
 */
public record Backlog(long startOffset, long doneCount) {
    /**
     * Finds the backlog. Asks the coordinator only if the log starts among records that may be done.
     *
     * @param stored a summary with a start offset
     */
    public static CompletableFuture<Backlog> of(
            ShareStates states, SharePartitionKey key, StateSummary stored, long logStartOffset) {
        long startOffset = Math.max(stored.startOffset(), logStartOffset);
        long deletedCount = startOffset - stored.startOffset();
        Backlog atMost = new Backlog(startOffset, Math.max(0, stored.deliveryCompleteCount() - deletedCount));
        if (deletedCount == 0 || stored.deliveryCompleteCount() <= 0) {
            return CompletableFuture.completedFuture(atMost);
        }
        CompletableFuture<Backlog> exact = new CompletableFuture<>();
        // A read with the stored leader epoch fences no leader.
        states.read(
                key,
                stored.leaderEpoch(),
                answer -> exact.complete(answer.isFailure() ? atMost : from(startOffset, answer.value())));
        return exact;
    }

    private static Backlog from(long offset, ShareState state) {
        long startOffset = Math.max(offset, state.startOffset());
        return new Backlog(
                startOffset,
                state.batches().stream()
                        .mapToLong(batch -> batch.doneFrom(startOffset))
                        .sum());
    }

    /** The number of records, in a log that consumers can read up to this offset. */
    public long size(long endOffset) {
        return Math.max(0, endOffset - startOffset - doneCount);
    }
}
