package io.ottla.broker.node.simulation;

import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.Pauses;
import java.nio.file.Path;

/** The thread of a simulated shard. It can hang in the middle of a call to the disk. */
final class ShardOwner extends Owner {
    final DiskWaits waits;
    private final Shard shard;
    private final Machine machine;
    private final DiskSpeed speed;
    private Pauses pauses;
    private long wakesAtMs;
    private long hangsUntilMs;

    ShardOwner(Shard shard, Machine machine, DiskSpeed speed) {
        this.shard = shard;
        this.machine = machine;
        this.speed = speed;
        this.waits = new DiskWaits(machine::steadyMs, shard.index());
        this.pauses = new Pauses(machine.steadyMs());
    }

    /** The shard's next write returns only then. */
    void hangUntil(long timeMs) {
        hangsUntilMs = timeMs;
    }

    /** Called within each write of the process. */
    void writesUntil(long timeMs, Path file) {
        waits.waitUntil(Math.max(hangsUntilMs, timeMs), file);
    }

    /** Lets the time until then count for the shard, even if it has no turn. */
    void overlookPauseUntil(long timeMs) {
        pauses = new Pauses(timeMs);
    }

    @Override
    long workAtMs() {
        return waits.workAtMs(shard.hasMessages() ? 0 : wakesAtMs);
    }

    @Override
    void work() {
        waits.work(this::takeTurn, machine.steadyMs() < hangsUntilMs || speed.delaysChanges());
    }

    private void takeTurn() {
        long steadyMs = machine.steadyMs();
        shard.wasPaused(pauses.pausedMs(steadyMs, Pauses.SLEEP_MAX_MS));
        shard.turn(machine.nowMs(), steadyMs);
        wakesAtMs = Math.min(shard.nextTimerMs(), steadyMs + Pauses.SLEEP_MAX_MS);
    }
}
