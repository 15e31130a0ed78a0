package io.ottla.broker.shard;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;
import org.jctools.queues.atomic.MpscUnboundedAtomicArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns some of the broker's partitions, and handles the messages for them. Any thread may send a message to the inbox.
 * The method {@link #turn(long)} handles waiting messages. Only one thread at a time, the shard's owner, may call it.
 * The owner is the shard's own thread, or a thread that has just sent messages to the shard. {@link ShardThread}
 * chooses the owner, and provides the clock.
 */
public final class Shard {
    /**
     * The highest number of messages in a burst. A burst is all messages that one turn takes from the inbox. Timers and
     * replies wait until the burst ends.
     */
    static final int BURST_MESSAGES_MAX = 1024;

    /** A burst also ends after this time. Otherwise, a stream of costly messages would hold up its writes for seconds. */
    static final long BURST_MS_MAX = 10;

    private static final int INBOX_CHUNK = 256;
    private static final Logger LOG = LoggerFactory.getLogger(Shard.class);

    private final int index;
    private final int inboxCapacity;
    private final MpscUnboundedAtomicArrayQueue<ShardMessage> inbox = new MpscUnboundedAtomicArrayQueue<>(INBOX_CHUNK);
    /** The inbox has room until the count of all messages ever sent reaches this limit. {@link #isFull} raises it. */
    private volatile long roomUpTo;

    private final TimerWheel timers = new TimerWheel();
    private final Turn turn = new Turn();
    private volatile ShardClock clock = ShardClock.UNCHECKED;
    private volatile Runnable wakeOwner = () -> {};

    /** Null in virtual time, where a turn takes no time. */
    private LongSupplier steadyClockMs;

    /** Null until a message fails. A client may repeat a request that fails without end. */
    private LineLimit failureLines;

    /**
     * @param index the shard's place among the broker's shards
     * @param inboxCapacity how many messages may wait. It should be well above the limits on requests in flight, so
     *     that only a fault can fill the inbox
     */
    public Shard(int index, int inboxCapacity) {
        this.index = index;
        this.inboxCapacity = inboxCapacity;
    }

    public int index() {
        return index;
    }

    /** Lets {@code checked} correct the time of day, from the next turn on. Called from any thread. */
    public void goBy(ShardClock checked) {
        clock = checked;
    }

    public ShardClock clock() {
        return clock;
    }

    /** The {@link ShardTurn#expiryMs} of the present turn. Called by the owner only. */
    public long expiryMs() {
        return turn.expiryMs();
    }

    /**
     * Sends a message, from any thread.
     *
     * @throws ShardOverloadedException when the inbox is full; the message is not delivered then
     */
    public void send(ShardMessage message) {
        if (isFull()) {
            throw new ShardOverloadedException(index, inboxCapacity);
        }
        sendEvenIfFull(message);
    }

    /** Reads the owner's progress only when {@link #roomUpTo} is reached. Each such read slows down both threads. */
    private boolean isFull() {
        long sent = inbox.currentProducerIndex();
        if (sent < roomUpTo) {
            return false;
        }
        long room = inbox.currentConsumerIndex() + inboxCapacity;
        roomUpTo = room;
        return sent >= room;
    }

    /**
     * Sends a message that must not be lost. The inbox takes it even when it is full. Called from any thread. Use this
     * for the result of a disk operation that this shard started, or for a change of the cluster.
     */
    public void sendEvenIfFull(ShardMessage message) {
        inbox.offer(message);
        wakeOwner.run();
    }

    /**
     * Takes a turn. Delivers waiting messages, fires the timers that are due, and runs the work that was registered by
     * {@link ShardTurn#atEndOfBurst}. Called by the owner only.
     *
     * <p>An exception from a message is passed to {@link ShardMessage#failed}. An exception from a timer or from the
     * registered work leaves this method.
     *
     * @return the number of messages delivered and timers fired
     */
    public int turn(long nowMs) {
        return turn(nowMs, nowMs);
    }

    /**
     * Takes a turn like {@link #turn(long)}, with separate clocks for the time of day and for the timers.
     *
     * @param nowMs the time of day by the machine's clock
     * @param steadyMs the time by a monotonic clock, counted from any moment
     */
    public int turn(long nowMs, long steadyMs) {
        turn.ownMs = nowMs;
        turn.nowMs = clock.nowMs(nowMs);
        turn.steadyMs = steadyMs - turn.pausedMs;
        timers.compareClocks(turn.nowMs, steadyMs);
        int delivered = deliverBurst(steadyMs + BURST_MS_MAX);
        int fired = timers.advance(steadyMs);
        turn.endBurst();
        return delivered + fired;
    }

    /** Notes that the shard could not run for {@code pauseMs} of the time since its last turn. Called by the owner only. */
    public void wasPaused(long pauseMs) {
        turn.pausedMs += pauseMs;
    }

    /** True if messages are waiting. */
    public boolean hasMessages() {
        return !inbox.isEmpty();
    }

    /** About how many messages are waiting. Called from any thread. */
    public int queuedMessages() {
        return inbox.size();
    }

    /** A steady time before which no timer fires; {@link Long#MAX_VALUE} when none is set. Called by the owner only. */
    public long nextTimerMs() {
        return timers.nextTurnMs();
    }

    /** Tells all waiting messages that they will not be delivered. Called by the owner only, after its last turn. */
    void failQueued(Throwable cause) {
        // The method {@code drain} without a limit would stop after a few thousand messages.
        inbox.drain(message -> fail(message, cause), Integer.MAX_VALUE);
    }

    /**
     * Sets the action that wakes the owner. Each sender runs it after each message. So it must be cheap while the owner
     * is awake.
     */
    void onMessage(Runnable wake) {
        wakeOwner = wake;
    }

    /** Sets the clock from which the owner takes the steady time of its turns. Called before the first turn. */
    void timeBy(LongSupplier steadyMs) {
        steadyClockMs = steadyMs;
    }

    private int deliverBurst(long endMs) {
        int delivered = 0;
        while (delivered < BURST_MESSAGES_MAX && inbox.drain(this::deliver, 1) > 0) {
            delivered++;
            if (steadyClockMs != null && !inbox.isEmpty() && steadyClockMs.getAsLong() >= endMs) {
                break;
            }
        }
        return delivered;
    }

    private void deliver(ShardMessage message) {
        try {
            message.deliver(turn);
        } catch (RuntimeException e) {
            if (failureLines == null) {
                failureLines = new LineLimit(more -> LOG.error("Shard {}: {} more messages failed", index, more));
            }
            if (failureLines.admits(turn)) {
                LOG.error("Shard {}: {} failed", index, message, e);
            }
            fail(message, e);
        }
    }

    private void fail(ShardMessage message, Throwable cause) {
        try {
            message.failed(cause);
        } catch (RuntimeException e) {
            LOG.error("Shard {}: {} also failed to handle its failure", index, message, e);
        }
    }

    private final class Turn implements ShardTurn {
        private final Queue<EndOfBurst> participants = new ArrayDeque<>();
        private long ownMs;
        private long nowMs;
        private long steadyMs;
        private long pausedMs;

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public long expiryMs() {
            return Math.min(nowMs, clock.expiryMs(ownMs));
        }

        @Override
        public long steadyMs() {
            return steadyMs;
        }

        @Override
        public long exactSteadyMs() {
            return steadyClockMs == null ? steadyMs : steadyClockMs.getAsLong() - pausedMs;
        }

        @Override
        public long pausedMs() {
            return pausedMs;
        }

        @Override
        public Timers timers() {
            return timers;
        }

        @Override
        public void atEndOfBurst(EndOfBurst participant) {
            participants.add(participant);
        }

        private void endBurst() {
            for (EndOfBurst next = participants.poll(); next != null; next = participants.poll()) {
                next.endOfBurst(this);
            }
        }
    }
}
