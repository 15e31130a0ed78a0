package io.ottla.broker.data.share;

import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateSummary;

/**
 * Closes a share partition whose stored state was reset or deleted. A fenced write would tell only after the next
 * delivery. And a group that is created again fences nothing, since its epochs begin anew.
 */
final class ResetCheck {
    private final ShareStates states;
    private final LedShare share;
    private int stateEpoch;
    private long storedStartOffset;
    private boolean isRunning;

    ResetCheck(ShareStates states, LedShare share) {
        this.states = states;
        this.share = share;
    }

    /** Notes what the coordinator has confirmed. */
    void noteStored(int epoch, long startOffset) {
        stateEpoch = epoch;
        storedStartOffset = startOffset;
    }

    /** Asks the coordinator. Deliveries go on meanwhile. */
    void start() {
        if (isRunning || !share.isServing()) {
            return;
        }
        isRunning = true;
        long startOffsetMin = storedStartOffset;
        states.summary(
                share.key(),
                answer -> share.later(() -> {
                    isRunning = false;
                    StateSummary stored = answer.value();
                    if (!answer.isFailure()
                            && (stored.stateEpoch() != stateEpoch || stored.startOffset() < startOffsetMin)) {
                        share.noteReset();
                    }
                }));
    }
}
