package io.ottla.broker.net;

import io.netty.channel.Channel;
import io.ottla.broker.net.frame.FrameAssembler;
import io.ottla.broker.net.frame.FrameMemory;
import io.ottla.storage.budget.Sender;

/**
 * Pauses and resumes the reading of one connection, and counts the memory of its requests. Owned by the connection's
 * I/O loop.
 *
 * <p>The connection reads only while there is room for more requests. There is no room while too many requests or
 * responses are in memory, or while the threads that own the partitions are overloaded. It also pauses while a request
 * waits for the answers to earlier ones: see {@link Pipeline}.
 *
 * <pre>
 *   reading ──no room, or a hold──► paused ──room again, and no hold──► reading
 * </pre>
 */
final class Intake implements FrameMemory {
    private final Connection connection;
    private final Channel channel;
    private final NetworkContext network;
    private final ConnectionLoop loop;
    private final RequestsInFlight inFlight;
    private final ResponseWriter writer;

    private long requestBytes;
    /** The part of {@link #requestBytes} that large frames have. */
    private long largeBytes;
    /** The sender that is charged for {@link #largeBytes}. It changes only while those are 0. */
    private Sender charged;
    /** The throttle times and the steps of a request that are not over. Nothing is read while there is one. */
    private int holds;

    private boolean paused;
    private boolean isResuming;
    private boolean hasInputEnded;

    Intake(
            Connection connection,
            Channel channel,
            NetworkContext network,
            ConnectionLoop loop,
            RequestsInFlight inFlight,
            ResponseWriter writer) {
        this.connection = connection;
        this.channel = channel;
        this.network = network;
        this.loop = loop;
        this.inFlight = inFlight;
        this.writer = writer;
    }

    boolean isPaused() {
        return paused;
    }

    boolean isHeld() {
        return holds > 0;
    }

    /** Returns true if another frame may begin. Otherwise pauses. */
    boolean admitsFrame() {
        if (holds > 0 || !hasRoom(1)) {
            pause();
            return false;
        }
        return !network.backpressure().isOverloaded() || waitForRoom();
    }

    @Override
    public boolean takeBeginning(int frameBytes) {
        boolean isLarge = frameBytes >= FrameAssembler.LARGE_FRAME_BYTES;
        if (isLarge && connection.mustAskForPlace()) {
            // Nodes begin with a small request. This one would keep its memory from served clients while it waits.
            connection.waitForPlace(false);
            return false;
        }
        if (!network.backpressure().takeBeginning(frameBytes, isLarge ? extraBytes(frameBytes) : 0)) {
            return waitForRoom();
        }
        count(FrameMemory.beginningOf(frameBytes), isLarge);
        return true;
    }

    @Override
    public boolean takeRest(int frameBytes) {
        int bytes = FrameMemory.restOf(frameBytes);
        if (!network.backpressure().takeRest(frameBytes, extraBytes(bytes))) {
            return waitForRoom();
        }
        count(bytes, true);
        return true;
    }

    @Override
    public void giveBack(int bytes) {
        count(-bytes, bytes >= FrameAssembler.LARGE_FRAME_BYTES);
        network.backpressure().giveBack(bytes);
    }

    private long extraBytes(int bytes) {
        if (largeBytes == 0) {
            charged = connection.senders().expected(connection.session().principal());
        }
        return network.backpressure().extraBytesOf(charged, bytes);
    }

    private void count(int bytes, boolean isOfLargeFrame) {
        requestBytes += bytes;
        if (isOfLargeFrame) {
            largeBytes += bytes;
            network.backpressure().charge(charged, bytes);
        }
    }

    /** Pauses reading until there is room. Returns false, so that callers can return the result. */
    private boolean waitForRoom() {
        pause();
        loop.get().waitForRoom(this);
        return false;
    }

    /** Takes no further request until {@link Connection#endHold}. */
    void hold() {
        holds++;
        pause();
    }

    /** Ends one hold. The caller then {@linkplain #resume resumes}. */
    void dropHold() {
        holds--;
    }

    void pause() {
        paused = true;
        inFlight.recallSocket();
        channel.config().setAutoRead(false);
    }

    /** Notes that the client sends nothing more. Requests that have arrived during a pause are still handled. */
    void endInput() {
        hasInputEnded = true;
        if (!paused) {
            connection.close(CloseWhen.ANSWERED_WHILE_READING);
        }
    }

    /** Reads on if there is room. */
    void resume() {
        // The answers to kept frames make room for more, and lead here again. The loop keeps the stack flat.
        if (isResuming || !mayResume()) {
            return;
        }
        isResuming = true;
        try {
            boolean tookFrames;
            do {
                tookFrames = resumeOnce();
            } while (tookFrames && mayResume());
        } finally {
            isResuming = false;
        }
    }

    private boolean mayResume() {
        // A half-read frame is read to its end, even without room. Only then can its memory be freed.
        return paused
                && !connection.isClosed()
                && holds == 0
                && (connection.reader().isMidFrame() || hasRoom(2));
    }

    /** Handles kept frames until the connection pauses again. Returns false if it could take none. */
    private boolean resumeOnce() {
        paused = false;
        boolean allProcessed = connection.processKeptBytes();
        boolean tookFrames = connection.isInBurst();
        connection.endBurst();
        if (allProcessed && !paused) {
            channel.config().setAutoRead(true);
            if (hasInputEnded) {
                connection.close(CloseWhen.ANSWERED_WHILE_READING);
            }
        }
        return tookFrames;
    }

    /**
     * True if this connection may read more. Reading stops at the connection's limits, and resumes below half of them,
     * so that it does not stop again at once. When the responses of all connections fill the memory, a connection with
     * unsent responses has no room.
     *
     * @param divisor 1 for the limits, 2 for half of them
     */
    private boolean hasRoom(int divisor) {
        InFlightLimits limits = network.limits();
        if (writer.unsentBytes() > 0 && network.backpressure().isFullOfResponses()) {
            return false;
        }
        return inFlight.size() + writer.unsentResponses() < Math.max(1, limits.connectionRequests() / divisor)
                && requestBytes + writer.unsentBytes() < Math.max(1, limits.connectionBytes() / divisor);
    }
}
