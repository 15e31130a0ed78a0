package io.ottla.broker.data.share.flight;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.storage.Invariant;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Brings the changes of a share partition to its coordinator. One write is under way at a time, and the next has all
 * that came meanwhile. Answers and dead letters become effects when their changes are stored.
 *
 * <p>A write that failed may have happened all the same. So its changes are never taken back: they are written again,
 * and the stored state is always one that the window has had.
 */
final class StateWrites<W> {
    static final int RETRY_MS = 500;

    /** The contents of one write, and all that waits for it. */
    private static final class Round<W> {
        final List<Span> changes = new ArrayList<>();
        final List<W> waiters = new ArrayList<>();
        final List<DeadLetters.Range> deadLetters = new ArrayList<>();
    }

    private final int stateEpoch;
    private final int leaderEpoch;
    private final List<Effects.Answer<W>> dueAnswers = new ArrayList<>();
    private final List<DeadLetters.Range> dueDeadLetters = new ArrayList<>();

    /** Null while no write is under way. */
    private Round<W> sent;

    /** Null while there is nothing to write. */
    private Round<W> next;

    private boolean isStalled;
    private long retryAtMs = SharePartition.NEVER;

    StateWrites(int stateEpoch, int leaderEpoch) {
        this.stateEpoch = stateEpoch;
        this.leaderEpoch = leaderEpoch;
    }

    private Round<W> next() {
        if (next == null) {
            next = new Round<>();
        }
        return next;
    }

    void add(Span change) {
        next().changes.add(change);
    }

    void answerWhenStored(W waiter) {
        next().waiters.add(waiter);
    }

    void answerNow(W waiter, ErrorCode error, String message) {
        dueAnswers.add(new Effects.Answer<>(waiter, error, message));
    }

    void sendWhenStored(DeadLetters.Range letters) {
        next().deadLetters.add(letters);
    }

    void sendNow(DeadLetters.Range letters) {
        dueDeadLetters.add(letters);
    }

    /** Asks for a write, and stalls deliveries until one succeeds. */
    void stall() {
        next();
        isStalled = true;
    }

    boolean isStalled() {
        return isStalled;
    }

    long nextDeadlineMs() {
        return retryAtMs;
    }

    void advanceTo(long nowMs) {
        if (retryAtMs <= nowMs) {
            retryAtMs = SharePartition.NEVER;
        }
    }

    /** Returns the changes that are stored now. */
    List<Span> written(ErrorCode error, String message, long nowMs) {
        Invariant.check(sent != null, "a result belongs to a write");
        sent.waiters.forEach(waiter -> answerNow(waiter, error, message));
        isStalled = error != ErrorCode.NONE;
        if (isStalled) {
            next().changes.addAll(0, sent.changes);
            next().deadLetters.addAll(0, sent.deadLetters);
            retryAtMs = nowMs + RETRY_MS;
        } else {
            dueDeadLetters.addAll(sent.deadLetters);
        }
        List<Span> stored = isStalled ? List.of() : sent.changes;
        sent = null;
        return stored;
    }

    Effects<W> takeEffects(Window window) {
        boolean sends = next != null && sent == null && retryAtMs == SharePartition.NEVER;
        return new Effects<>(
                sends ? Optional.of(send(window)) : Optional.empty(), drain(dueAnswers), drain(dueDeadLetters));
    }

    List<Effects.Answer<W>> close(ErrorCode error, String message) {
        for (Round<W> round : Arrays.asList(sent, next)) {
            if (round != null) {
                drain(round.waiters).forEach(waiter -> answerNow(waiter, error, message));
            }
        }
        return drain(dueAnswers);
    }

    /** The start offset stands for all changes below it, so records that finish in order need no batches. */
    private StateWrite send(Window window) {
        sent = next;
        next = null;
        List<StateBatch> batches = new ArrayList<>();
        for (Span change : sent.changes) {
            if (change.lastOffset() >= window.startOffset()) {
                batches.add(change.within(window.startOffset(), Long.MAX_VALUE).toStored());
            }
        }
        int finishedCount = (int) Math.min(window.finishedCount(), Integer.MAX_VALUE);
        return new StateWrite(stateEpoch, leaderEpoch, window.startOffset(), finishedCount, batches);
    }

    private static <T> List<T> drain(List<T> list) {
        List<T> all = list.isEmpty() ? List.of() : List.copyOf(list);
        list.clear();
        return all;
    }
}
