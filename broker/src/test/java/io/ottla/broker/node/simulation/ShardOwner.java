package io.ottla.broker.node.simulation;

import io.ottla.broker.node.machine.Machine;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.Pauses;
import io.ottla.storage.disk.DiskCall;
import java.nio.file.Path;
import java.util.List;

/** The thread of a simulated shard. It can hang in the middle of a call to the disk. */
final class ShardOwner extends Owner {
    private final Shard shard;
    private final Machine machine;
    private Pauses pauses;
    private long wakesAtMs;
    private long hangsUntilMs;

    /** The turn that may hang; null if there is none. */
    private Coroutine turn;

    private boolean isRunning;
    private List<DiskCall> pending = List.of();

    ShardOwner(Shard shard, Machine machine) {
        this.shard = shard;
        this.machine = machine;
        this.pauses = new Pauses(machine.steadyMs());
    }

    /** The shard's next write returns only then. */
    void hangUntil(long timeMs) {
        hangsUntilMs = timeMs;
    }

    /** Called within each write of the process. */
    void writes(Path file) {
        if (isRunning && machine.steadyMs() < hangsUntilMs) {
            pending = List.of(new DiskCall(file, shard.index(), machine.steadyMs()));
            turn.suspend();
            pending = List.of();
        }
    }

    /** Lets the time until then count for the shard, even if it has no turn. */
    void overlookPauseUntil(long timeMs) {
        pauses = new Pauses(timeMs);
    }

    List<DiskCall> pendingCalls() {
        return pending;
    }

    void kill() {
        if (turn != null) {
            turn.kill();
        }
    }

    @Override
    long workAtMs() {
        if (turn != null) {
            return hangsUntilMs;
        }
        return shard.hasMessages() ? 0 : wakesAtMs;
    }

    @Override
    void work() {
        if (turn == null && machine.steadyMs() >= hangsUntilMs) {
            takeTurn();
            return;
        }
        turn = turn == null ? new Coroutine(this::takeTurn) : turn;
        isRunning = true;
        turn.resume();
        isRunning = false;
        turn = turn.isOver() ? null : turn;
    }

    private void takeTurn() {
        long steadyMs = machine.steadyMs();
        shard.wasPaused(pauses.pausedMs(steadyMs, Pauses.SLEEP_MAX_MS));
        shard.turn(machine.nowMs(), steadyMs);
        wakesAtMs = Math.min(shard.nextTimerMs(), steadyMs + Pauses.SLEEP_MAX_MS);
    }
}
