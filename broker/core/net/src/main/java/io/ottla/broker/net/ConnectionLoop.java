package io.ottla.broker.net;

import io.netty.channel.Channel;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * The I/O loop that owns a connection, and the connection's move to another one. Its client notices nothing of a move:
 * requests stay in flight, and tasks follow the connection. Any thread may call {@link #get} and {@link #execute}.
 *
 * <pre>
 *   settled ──moveTo──► wanted ──no pause, no unsent response──► moving ──registered at the other loop──► settled
 * </pre>
 */
final class ConnectionLoop implements Executor {
    /** The bytes that take about as long as a request. */
    private static final int REQUEST_BYTES = 16 << 10;

    private final Connection connection;
    private final Channel channel;
    private volatile IoLoop loop;
    /** Null unless a move is wanted. */
    private IoLoop wanted;

    private boolean isMoving;
    private long work;

    ConnectionLoop(Connection connection, Channel channel, IoLoop loop) {
        this.connection = connection;
        this.channel = channel;
        this.loop = loop;
    }

    IoLoop get() {
        return loop;
    }

    boolean isCurrentThread() {
        return loop.eventLoop().inEventLoop();
    }

    /** Queues a task for the connection's owner, or drops it if the loop has ended. */
    @Override
    public void execute(Runnable task) {
        LateTasks.offer(loop.eventLoop(), () -> run(task));
    }

    /** Runs a task at once if the calling thread still owns the connection, and queues it otherwise. */
    void run(Runnable task) {
        if (isCurrentThread()) {
            task.run();
        } else {
            execute(task);
        }
    }

    void noteRequest(int bytes) {
        work += REQUEST_BYTES + bytes;
    }

    /** A measure of the requests since the last {@link #forgetWork}. */
    long work() {
        return work;
    }

    void forgetWork() {
        work = 0;
    }

    /** True while the channel belongs to no loop. Nothing may be written to it then. */
    boolean isMoving() {
        return isMoving;
    }

    /** Moves the connection when it has next sent all its responses. Its handshake is over by then. */
    void moveTo(IoLoop target) {
        wanted = target == loop ? null : target;
    }

    /** Begins a move that is wanted. A pause may have a timer on the present loop, so it must end first. */
    void moveIfFree() {
        if (wanted == null
                || !connection.isOpen()
                || connection.intake().isPaused()
                || connection.writer().unsentResponses() > 0) {
            return;
        }
        IoLoop target = wanted;
        wanted = null;
        isMoving = true;
        connection.intake().hold();
        channel.deregister().addListener(done -> leaveFor(target));
    }

    private void leaveFor(IoLoop target) {
        if (!channel.isOpen()) {
            // Netty may have removed the handlers before it could tell them of the end.
            connection.discard();
            settle();
            return;
        }
        IoLoop former = loop;
        former.remove(connection);
        connection.useBuffersOf(target);
        loop = target;
        try {
            target.eventLoop()
                    .execute(() -> target.eventLoop().register(channel).addListener(done -> arrive(done.isSuccess())));
        } catch (RejectedExecutionException ended) {
            loop = former;
            arrive(false);
        }
    }

    private void arrive(boolean isRegistered) {
        if (isRegistered) {
            loop.add(connection);
        } else {
            connection.close(CloseWhen.NOW);
            connection.discard();
        }
        settle();
    }

    private void settle() {
        isMoving = false;
        connection.answers().sendAll();
        connection.endHold();
    }
}
