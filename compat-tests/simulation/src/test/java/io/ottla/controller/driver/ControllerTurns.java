package io.ottla.controller.driver;

import io.ottla.controller.Controller;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.Pauses;
import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.image.ClusterImage;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** For the simulation of a cluster: takes the place of a controller's thread. */
public final class ControllerTurns {
    private final ControllerLoop loop;
    private final LoopClock clock;
    private final LongSupplier steadyMs;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private long sleepMs;
    private long wakesAtMs;

    /** Opens the controller. */
    public ControllerTurns(
            ControllerSettings settings,
            ControllerEnvironment environment,
            QuorumNetwork network,
            Consumer<ClusterImage> ownCopy,
            LongSupplier steadyMs)
            throws IOException {
        this.loop = ControllerStart.prepare(settings, environment, network, ownCopy);
        this.steadyMs = steadyMs;
        this.clock = new LoopClock(
                environment.clockMs(), () -> TimeUnit.MILLISECONDS.toNanos(steadyMs.getAsLong()), loop::clockWasSet);
    }

    /** The controller. Its {@code close} returns at once. */
    public Controller controller() {
        return loop;
    }

    public CompletableFuture<Void> stopped() {
        return stopped;
    }

    /** The steady time of the next turn. */
    public long dueMs() {
        if (stopped.isDone()) {
            return Long.MAX_VALUE;
        }
        return loop.inbox().isWanted() ? 0 : wakesAtMs;
    }

    public void take() throws IOException {
        loop.inbox().sleep(0);
        long nowMs = clock.readAfterSleep(sleepMs);
        if (loop.isOver(nowMs)) {
            loop.stop(nowMs);
            loop.refuseRest();
            stopped.complete(null);
        } else {
            sleepMs = loop.turn(nowMs) > 0 ? 0 : Math.clamp(loop.nextDeadlineMs() - nowMs, 1, Pauses.SLEEP_MAX_MS);
            wakesAtMs = steadyMs.getAsLong() + sleepMs;
        }
    }
}
