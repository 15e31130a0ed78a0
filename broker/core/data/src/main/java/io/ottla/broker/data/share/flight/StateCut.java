package io.ottla.broker.data.share.flight;

import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.StateWrite;
import java.util.List;

/** Shortens a stored state to the records that the log still has. */
public final class StateCut {
    private StateCut() {}

    /** The write that makes a group forget all records from {@code endOffset} on. */
    public static StateWrite at(long endOffset, ShareState stored, int leaderEpoch) {
        List<Span> kept = stored.batches().stream()
                .filter(batch -> batch.firstOffset() < endOffset)
                .map(batch -> Span.of(batch).within(0, endOffset - 1))
                .toList();
        long finishedCount = kept.stream()
                .filter(span -> span.state().isFinished())
                .mapToLong(Span::size)
                .sum();
        return new StateWrite(
                stored.stateEpoch(),
                leaderEpoch,
                Math.min(stored.startOffset(), endOffset),
                (int) Math.min(finishedCount, Integer.MAX_VALUE),
                kept.stream().map(Span::toStored).toList(),
                StateWrite.Kind.REPLACEMENT);
    }
}
