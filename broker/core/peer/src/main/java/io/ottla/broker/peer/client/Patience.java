package io.ottla.broker.peer.client;

import io.ottla.storage.Backoff;
import java.io.IOException;
import java.util.function.Consumer;

/** The retry loop of commands. It paces the attempts at one step, until that has made no progress for too long. */
public final class Patience {
    private static final Backoff BACKOFF = new Backoff(10, 1_000);

    private final ClientClock clock;
    private final long patienceMs;
    private long progressMs;
    private int pauses;

    /** Work that may be repeated after any {@link IOException} but a {@link LastingException}. */
    public interface Step<R> {
        R run() throws IOException, InterruptedException;
    }

    /** A step without a result. */
    public interface Action {
        void run() throws IOException, InterruptedException;
    }

    public Patience(ClientClock clock, long patienceMs) {
        this.clock = clock;
        this.patienceMs = patienceMs;
        this.progressMs = clock.steadyMs();
    }

    /** Repeats a step until it succeeds or fails for good. Once the time is over, throws the last failure. */
    public <R> R ask(Step<R> step) throws IOException, InterruptedException {
        return ask(step, passing -> {});
    }

    /** @param failed learns each failure that may pass */
    public <R> R ask(Step<R> step, Consumer<IOException> failed) throws IOException, InterruptedException {
        for (noteProgress(); ; pause()) {
            try {
                return step.run();
            } catch (LastingException refusal) {
                throw refusal;
            } catch (IOException passing) {
                failed.accept(passing);
                if (isOver()) {
                    throw passing;
                }
            }
        }
    }

    /** Like {@link #ask}, but the time begins at the first failure. So a step outlasts one timeout at a hung broker. */
    public <R> R askBeyondTimeout(Step<R> step) throws IOException, InterruptedException {
        try {
            return step.run();
        } catch (LastingException refusal) {
            throw refusal;
        } catch (IOException passing) {
            return ask(step);
        }
    }

    public void insist(Action action) throws IOException, InterruptedException {
        ask(() -> {
            action.run();
            return true;
        });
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
