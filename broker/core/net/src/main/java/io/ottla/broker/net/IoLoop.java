package io.ottla.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.AbstractEventExecutor;
import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.metrics.traffic.TrafficTally;
import io.ottla.broker.net.frame.FrameAssembler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The connections of one I/O loop, with their common buffers and timers. Used by that loop, unless a method says
 * otherwise.
 */
final class IoLoop {
    private static final int SCRATCH_BYTES = 64 * 1024;
    private static final int RESPONSE_BUFFER_BYTES = 16 * 1024;

    /** The interval at which connections that wait for memory check again. */
    private static final long ROOM_POLL_MS = 1;

    /** The number of checks during the time that a client has for its login. */
    private static final int LOGIN_CHECKS = 4;

    /** The number of checks during the time that a dismissed client has to leave: twice that of a stalled one. */
    private static final int DISMISSED_CHECKS = 2 * FrameAssembler.STALLED_CHECKS;

    /**
     * The number of responses that other threads may send while the loop sleeps. For more of them, waking the loop pays
     * off: it sends them while the other threads go on with their work.
     */
    static final int DIRECT_ANSWERS_MAX = 4;

    private final EventLoop eventLoop;

    /** Queues a task without waking the loop. */
    private final Executor lazily;

    private final Semaphore directAnswers = new Semaphore(DIRECT_ANSWERS_MAX);
    private final BusyPoll busyPoll = new BusyPoll();
    private final ByteBuf scratch;
    private final ByteBufAllocator pool;
    private final Set<Connection> connections = new LinkedHashSet<>();
    private Set<Intake> waitingForRoom = new LinkedHashSet<>();
    private boolean pollScheduled;
    private final ThreadLoad load = new ThreadLoad();
    /** Present once the server stops. It also holds for connections that arrive later. */
    private Optional<CloseWhen> closing = Optional.empty();

    /**
     * Null until the first response. This buffer comes from the pool, where it keeps one chunk in use. The pool frees
     * an empty chunk, so each burst of large requests would otherwise allocate a chunk and fill it with zeros.
     */
    private ByteBuf ownResponseBuffer;

    /** Null unless the server counts traffic. */
    private TrafficTally traffic;

    IoLoop(EventLoop eventLoop, ByteBufAllocator pool) {
        this.eventLoop = eventLoop;
        this.lazily = ((AbstractEventExecutor) eventLoop)::lazyExecute;
        this.pool = pool;
        // Not pooled: otherwise a loop without connections would hold a whole chunk of the pool.
        this.scratch = Unpooled.directBuffer(SCRATCH_BYTES, SCRATCH_BYTES);
    }

    EventLoop eventLoop() {
        return eventLoop;
    }

    ByteBuf scratch() {
        return scratch;
    }

    /**
     * An empty buffer for small responses, with room for {@code bytes} at least. The caller must release it. It is the
     * loop's own buffer, unless that is in use or too small.
     */
    ByteBuf responseBuffer(int bytes) {
        if (ownResponseBuffer == null) {
            ownResponseBuffer = pool.directBuffer(RESPONSE_BUFFER_BYTES, RESPONSE_BUFFER_BYTES);
        }
        if (bytes <= RESPONSE_BUFFER_BYTES && ownResponseBuffer.refCnt() == 1) {
            return ownResponseBuffer.retain().clear();
        }
        return pool.directBuffer(Math.max(bytes, RESPONSE_BUFFER_BYTES));
    }

    /** The traffic of this loop's connections since the tally was last taken. */
    TrafficTally traffic() {
        if (traffic == null) {
            traffic = new TrafficTally();
        }
        return traffic;
    }

    /** Takes the tally, from any thread. The result never comes if the loop has ended. */
    CompletableFuture<TrafficReport> takeTraffic() {
        return CompletableFuture.supplyAsync(() -> traffic().take(), task -> LateTasks.offer(eventLoop, task));
    }

    void add(Connection connection) {
        connections.add(connection);
        closing.ifPresent(connection::close);
    }

    void closeAll(CloseWhen when) {
        closing = Optional.of(when);
        connections().forEach(connection -> connection.close(when));
    }

    /** Any thread may call this. */
    ThreadLoad load() {
        return load;
    }

    /** Moves connections to another loop. For half of the work, the two loops pick by turns, the one with less first. */
    void handOver(LoopPlan.Amount amount, IoLoop target) {
        List<ConnectionLoop> byWork = connections.stream()
                .map(Connection::loop)
                .sorted(Comparator.comparingLong(ConnectionLoop::work).reversed())
                .toList();
        long lead = 0;
        for (ConnectionLoop one : byWork) {
            boolean moves = amount == LoopPlan.Amount.ALL || (lead > 0 && one.work() > 0);
            lead += moves ? -one.work() : one.work();
            one.forgetWork();
            one.moveTo(moves ? target : this);
        }
    }

    void remove(Connection connection) {
        connections.remove(connection);
        waitingForRoom.remove(connection.intake());
    }

    List<Connection> connections() {
        return new ArrayList<>(connections);
    }

    /**
     * Resumes the connection soon, to check again for memory. Connections are resumed in the order in which they began
     * to wait.
     */
    void waitForRoom(Intake intake) {
        waitingForRoom.add(intake);
        if (!pollScheduled) {
            pollScheduled = true;
            LoopTimers.after(eventLoop, ROOM_POLL_MS, TimeUnit.MILLISECONDS, this::resumeWaiting);
        }
    }

    /** Called by other threads. True if the caller may send a response. It must then call {@link #endDirect}. */
    boolean beginDirect() {
        return directAnswers.tryAcquire();
    }

    /** Runs {@code task} when the loop wakes up for another reason. Called by the thread that has sent a response. */
    void endDirect(Runnable task) {
        LateTasks.offer(lazily, () -> {
            directAnswers.release();
            task.run();
        });
    }

    /** Notes that a connection's only request waits for followers. The loop may then stay awake for a moment. */
    void pollFor(ConnectionInfo connection) {
        if (busyPoll.begins(connection.id(), System.nanoTime())) {
            pollAgain();
        }
    }

    /** A timer that is due at once runs after a look at the sockets. A plain task would keep the loop from them. */
    @SuppressWarnings("ThreadPriorityCheck") // The yield only saves time. No result depends on the scheduler.
    private void pollAgain() {
        LoopTimers.after(eventLoop, 0, TimeUnit.NANOSECONDS, () -> {
            if (busyPoll.goesOn(System.nanoTime())) {
                // The thread that brings the answer may need this processor.
                Thread.yield();
                pollAgain();
            }
        });
    }

    /**
     * Starts closing connections that are silent for longer than {@code maxIdleMs}. Silence is counted in checks, not by
     * the clock. So a pause of this loop, however long, counts as one check.
     */
    void closeIdle(long maxIdleMs) {
        long periodMs = Math.clamp(maxIdleMs / 4, 10, TimeUnit.SECONDS.toMillis(30));
        LoopTimers.every(
                eventLoop,
                periodMs,
                TimeUnit.MILLISECONDS,
                () -> connections()
                        .forEach(
                                connection -> connection.watchdog().closeIfIdleFor(Math.ceilDiv(maxIdleMs, periodMs))));
    }

    /**
     * From now on, closes connections that make no progress for {@code patienceMs} while memory is short. The same timer
     * closes those of {@linkplain Exchange#dismissClient dismissed} clients.
     */
    void closeStalled(long patienceMs) {
        LoopTimers.every(
                eventLoop,
                patienceMs / FrameAssembler.STALLED_CHECKS,
                TimeUnit.MILLISECONDS,
                () -> connections().forEach(connection -> {
                    connection.watchdog().closeIfStalled();
                    connection.watchdog().closeIfDismissedFor(DISMISSED_CHECKS);
                }));
    }

    /** From now on, closes each connection whose client has not logged in within {@code patienceMs}. */
    void closeStrangers(long patienceMs) {
        LoopTimers.every(
                eventLoop,
                patienceMs / LOGIN_CHECKS,
                TimeUnit.MILLISECONDS,
                () -> connections().forEach(connection -> connection.watchdog().closeIfNotLoggedInFor(LOGIN_CHECKS)));
    }

    /** Frees the loop's memory when the server closes. */
    void release() {
        scratch.release();
        if (ownResponseBuffer != null) {
            ownResponseBuffer.release();
            ownResponseBuffer = null;
        }
    }

    private void resumeWaiting() {
        pollScheduled = false;
        Set<Intake> waiting = waitingForRoom;
        waitingForRoom = new LinkedHashSet<>();
        waiting.forEach(Intake::resume);
    }
}
