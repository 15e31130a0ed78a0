package io.ottla.broker.backup.job;

import io.ottla.broker.peer.client.ClientClock;
import io.ottla.storage.Backoff;

/** Paces the attempts at one step, and tells when it has made no progress for too long. */
public final class Patience {
    private static final Backoff BACKOFF = new Backoff(10, 1_000);

    private final ClientClock clock;
    private final long patienceMs;
    private long progressMs;
    private int pauses;

    Patience(ClientClock clock, long patienceMs) {
        this.clock = clock;
        this.patienceMs = patienceMs;
        this.progressMs = clock.steadyMs();
    }

    public void noteProgress() {
        progressMs = clock.steadyMs();
        pauses = 0;
    }

    public boolean isOver() {
        return clock.steadyMs() - progressMs >= patienceMs;
    }

    /** Waits before the next attempt. */
    public void pause() throws InterruptedException {
        clock.sleep(Math.min(BACKOFF.pauseMs(++pauses), patienceMs / 10));
    }
}
