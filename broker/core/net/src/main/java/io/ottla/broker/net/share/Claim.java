package io.ottla.broker.net.share;

import io.ottla.storage.budget.Sender;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A sender's claim to a part of a {@link SharedLimit}. For any thread.
 *
 * <pre>
 *   WAITING ──granted──► IN_LIMIT or IN_RESERVE ─close─► ENDED
 *      └─────────────────withdraw or close─────────────────┘
 * </pre>
 */
public final class Claim implements AutoCloseable {
    enum State {
        WAITING,
        IN_LIMIT,
        IN_RESERVE,
        ENDED
    }

    private final SharedLimit limit;
    private final Sender sender;
    private final long amount;
    private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);

    Claim(SharedLimit limit, Sender sender, long amount) {
        this.limit = limit;
        this.sender = sender;
        this.amount = amount;
    }

    public Sender sender() {
        return sender;
    }

    long amount() {
        return amount;
    }

    /** Returns false if the claim was withdrawn before. */
    boolean grant(State place) {
        return state.compareAndSet(State.WAITING, place);
    }

    public boolean isWaiting() {
        return state.get() == State.WAITING;
    }

    /** Lets the claims that wait behind this claim, and that fit now, go first. Later claims wait behind it again. */
    public void letOthersPass() {
        limit.letOthersPass(this);
    }

    /** Gives up waiting. Returns false, and does nothing, if the claim waits no longer. */
    public boolean withdraw() {
        boolean wasWaiting = state.compareAndSet(State.WAITING, State.ENDED);
        if (wasWaiting) {
            limit.forget(this);
        }
        return wasWaiting;
    }

    /** Gives the amount back, or gives up waiting. A second call does nothing. */
    @Override
    public void close() {
        if (!withdraw()) {
            limit.giveBack(this, state.getAndSet(State.ENDED));
        }
    }

    /** True if the claim is held while other claims wait. */
    public boolean keepsOthersWaiting() {
        State now = state.get();
        return now != State.WAITING && now != State.ENDED && limit.isAwaited();
    }
}
