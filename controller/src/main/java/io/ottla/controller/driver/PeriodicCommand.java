package io.ottla.controller.driver;

import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import java.util.function.Supplier;

/**
 * A command that the active controller submits itself, at intervals. If the reply is true, work is left, and the
 * command is due again at once. Owned by the controller's thread.
 */
final class PeriodicCommand implements CommandReply<Boolean> {
    private final Supplier<Command<Boolean>> command;
    private final long intervalMs;
    private long nextMs;

    /** @param intervalMs 0 for never */
    PeriodicCommand(Supplier<Command<Boolean>> command, long intervalMs, long nowMs) {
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

    PendingCommand<Boolean> pending() {
        return new PendingCommand<>(command.get(), this);
    }

    long nextMs() {
        return nextMs;
    }

    @Override
    public void done(Boolean isWorkLeft) {
        if (isWorkLeft) {
            nextMs = 0;
        }
    }

    @Override
    public void refused(ApiError error) {
        // The next interval brings another attempt.
    }
}
