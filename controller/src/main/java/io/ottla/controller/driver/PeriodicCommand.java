package io.ottla.controller.driver;

import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A command that the active controller submits itself, at intervals. If work is left, the reply is the command for
 * it, which is due at once. Owned by the controller's thread.
 */
final class PeriodicCommand<C extends Command<Optional<C>>> implements CommandReply<Optional<C>> {
    private final Supplier<C> command;
    private final long intervalMs;
    private long nextMs;
    private Optional<C> rest = Optional.empty();

    /** @param intervalMs 0 for never */
    PeriodicCommand(Supplier<C> command, long intervalMs, long nowMs) {
        this.command = command;
        this.intervalMs = intervalMs;
        this.nextMs = intervalMs > 0 ? nowMs + intervalMs : Long.MAX_VALUE;
    }

    /** Begins the next interval if the command is due. Returns true in that case. */
    boolean takeDue(long nowMs) {
        if (intervalMs == 0) {
            return false;
        }
        // If the clock was set back, the next time may be too far away.
        nextMs = Math.min(nextMs, nowMs + intervalMs);
        if (nowMs < nextMs) {
            return false;
        }
        nextMs = nowMs + intervalMs;
        return true;
    }

    PendingCommand<?> pending() {
        C next = rest.isPresent() ? rest.get() : command.get();
        rest = Optional.empty();
        return new PendingCommand<>(next, this);
    }

    long nextMs() {
        return nextMs;
    }

    @Override
    public void done(Optional<C> next) {
        if (next.isPresent()) {
            rest = next;
            nextMs = 0;
        }
    }

    @Override
    public void refused(ApiError error) {
        // The next interval brings another attempt.
    }
}
