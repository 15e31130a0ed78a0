package io.ottla.controller.driver;

import io.ottla.controller.ImageListener;
import io.ottla.controller.raft.RaftInput;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jctools.queues.MessagePassingQueue;
import org.jctools.queues.atomic.MpscChunkedAtomicArrayQueue;

/**
 * The queues from which the controller's thread takes its work. Any thread may add to the queues. Only the controller's
 * thread may call the methods below the line "For the owner", except {@link #isStopping}.
 *
 * <p>Waking the thread costs a system call, so senders wake only a sleeping thread. Before it sleeps, the thread first
 * sets {@code sleeping} and then checks for work. A sender first adds work and then checks {@code sleeping}. One of the
 * two therefore always notices the other.
 */
final class Inbox {
    private static final int INITIAL_CAPACITY = 64;

    /** The highest number of commands that may wait; more are refused. */
    static final int COMMANDS_MAX = 16 * 1024;

    /** The highest number of messages of other nodes that may wait; more are dropped, as a bad network would do. */
    private static final int MESSAGES_MAX = 4 * 1024;

    private final MessagePassingQueue<PendingCommand<?>> commands =
            new MpscChunkedAtomicArrayQueue<>(INITIAL_CAPACITY, COMMANDS_MAX);
    private final MessagePassingQueue<RaftInput> messages =
            new MpscChunkedAtomicArrayQueue<>(INITIAL_CAPACITY, MESSAGES_MAX);
    private final Queue<ImageListener> listeners = new ConcurrentLinkedQueue<>();
    private final Queue<VoterEvent> voterEvents = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean sleeping = new AtomicBoolean();
    /** True if work other than commands has come since the thread last slept. */
    private final AtomicBoolean woken = new AtomicBoolean();

    private volatile Thread owner;
    private volatile boolean stopping;
    private volatile boolean closed;

    /** Sets the thread to wake. Called once, before any other method. */
    void ownedBy(Thread thread) {
        owner = thread;
    }

    /** Adds a command. Returns false when the queue is full or the controller is stopping. */
    boolean offer(PendingCommand<?> command) {
        if (stopping || !commands.offer(command)) {
            return false;
        }
        wakeIfAsleep();
        return true;
    }

    void offer(ImageListener listener) {
        listeners.add(listener);
        wake();
    }

    void offer(VoterEvent event) {
        voterEvents.add(event);
        wake();
    }

    /** Adds a message from the network. */
    void offer(RaftInput message) {
        if (messages.offer(message)) {
            wake();
        }
    }

    void stop() {
        stopping = true;
        wake();
    }

    /** Wakes the thread without a command, so that it checks for other work. */
    void wake() {
        woken.set(true);
        wakeIfAsleep();
    }

    private void wakeIfAsleep() {
        if (sleeping.get() && sleeping.compareAndSet(true, false)) {
            LockSupport.unpark(owner);
        }
    }

    /**
     * True when the controller's thread is ending. The thread may miss a new command. So the sender checks this after
     * {@link #offer(PendingCommand)}, and refuses the command itself.
     */
    boolean isClosed() {
        return closed;
    }

    // For the owner, the controller's thread.

    /** Refuses new commands; the thread then empties the queue for the last time. */
    void close() {
        stopping = true;
        closed = true;
    }

    /** The next command; null when there is none. */
    PendingCommand<?> poll() {
        return commands.poll();
    }

    /** The next message; null when there is none. */
    RaftInput pollMessage() {
        return messages.poll();
    }

    /** The next event about a change of the voters; null when there is none. */
    VoterEvent pollVoterEvent() {
        return voterEvents.poll();
    }

    /** The next listener to be added; null when there is none. */
    ImageListener pollListener() {
        return listeners.poll();
    }

    boolean isStopping() {
        return stopping;
    }

    boolean hasCommands() {
        return !commands.isEmpty();
    }

    /** True if work has come that ends a sleep. */
    boolean isWanted() {
        return hasCommands() || woken.get();
    }

    /** Sleeps for {@code sleepMs}, or until a call wakes the thread. */
    void sleep(long sleepMs) {
        sleeping.set(true);
        if (!isWanted()) {
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(sleepMs));
        }
        sleeping.set(false);
        woken.set(false);
    }
}
