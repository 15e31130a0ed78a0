package io.ottla.broker.tier;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.Moment;
import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pauses work that fails again and again, and reports it once. Owned by a shard. */
final class Attempts {
    private static final Logger LOG = LoggerFactory.getLogger(Attempts.class);

    private final Tiering tiering;
    private int failures;
    private long dueMs = Long.MIN_VALUE;
    private boolean isLogged;
    private Optional<String> trouble = Optional.empty();

    Attempts(Tiering tiering) {
        this.tiering = tiering;
    }

    static String reason(Throwable failure) {
        LOG.debug("Work on the store has failed", failure);
        return failure instanceof IOException refused ? RefusalReason.of(refused) : failure.toString();
    }

    boolean isDue(ShardTurn turn) {
        return turn.steadyMs() >= dueMs;
    }

    Optional<String> trouble() {
        return trouble;
    }

    void failed(String line, ShardTurn turn) {
        failures++;
        tiering.counts.failures.increment();
        dueMs = Moment.later(turn.steadyMs(), tiering.settings().backoff().pauseMs(failures, tiering.random()));
        trouble = Optional.of(line);
        // A single failure is often just a race with an election or a deletion.
        if (failures > 1 && !isLogged) {
            isLogged = tiering.warn(line);
        }
    }

    void succeeded() {
        failures = 0;
        isLogged = false;
        trouble = Optional.empty();
    }
}
