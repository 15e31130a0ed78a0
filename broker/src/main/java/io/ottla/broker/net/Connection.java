package io.ottla.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.ottla.broker.net.frame.FrameLimit;
import io.ottla.broker.net.frame.FrameMemory;
import io.ottla.broker.net.frame.FrameReader;
import io.ottla.broker.net.frame.FrameSink;
import io.ottla.broker.net.session.Session;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection. It keeps the requests in flight in their order, sends the answers in that order, and decides
 * when to read on. Owned by its I/O loop. Other threads may call only {@link #answered}, {@link #direct}, and
 * {@link #begin} in {@linkplain #offload offloaded} work.
 *
 * <p>The connection reads only while there is room for more requests. There is no room while too many requests or
 * responses are in memory, or while the threads that own the partitions are overloaded. It also pauses while a request
 * waits for the answers to earlier ones: see {@link Pipeline}.
 *
 * <pre>
 *   reading ──no room, or throttled──► paused ──room again, time over──► reading
 *      │                                 │
 *      └──bad frame, answer that closes──┴──► closing: earlier requests are answered ──► closed
 * </pre>
 */
final class Connection extends ChannelInboundHandlerAdapter implements FrameSink {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    private final ConnectionInfo info;
    private final Channel channel;
    private final NetworkContext network;
    private final IoLoop loop;
    private final FrameReader reader;
    private final ResponseWriter writer;
    private final Watchdog watchdog;
    /** Null on a listener without logins. */
    private final Login login;
    /** Null on a listener with encryption. */
    private DirectSender direct;

    private final RequestsInFlight inFlight = new RequestsInFlight();
    private final AtomicBoolean drainScheduled = new AtomicBoolean();

    private Session session = Session.ANONYMOUS;
    private boolean mustLogIn;
    private long requestBytes;
    /** The throttle times and the steps of a request that are not over. Nothing is read while there is one. */
    private int holds;
    /** A request that was read, and waits for the answers to those of another pipeline. Usually null. */
    private ByteBuf waitingFrame;

    private boolean paused;
    private boolean endsWhenAnswered;
    private boolean ended;
    private boolean inReadBurst;
    private boolean isResuming;

    /** @param login null on a listener without logins */
    Connection(ConnectionInfo info, Channel channel, NetworkContext network, IoLoop loop, Login login) {
        this.info = info;
        this.channel = channel;
        this.network = network;
        this.loop = loop;
        this.reader = new FrameReader(this, channel.alloc(), loop.scratch(), network.maxFrameBytes());
        this.writer = new ResponseWriter(channel, network, loop::responseBuffer, this::responsesSent);
        this.watchdog = new Watchdog(this, inFlight, writer, network.backpressure());
        this.login = login;
        this.mustLogIn = login != null;
        if (mustLogIn) {
            reader.limitFrames(FrameLimit.ofLogins(login.frameBytesMax(), network.maxFrameBytes()));
        }
    }

    ConnectionInfo info() {
        return info;
    }

    Session session() {
        return session;
    }

    /** Sets the session of the requests that are read from now on. */
    void begin(Session next) {
        session = next;
        mustLogIn = false;
        reader.limitFrames(FrameLimit.ofRequests(network.maxFrameBytes()));
    }

    /** True until a client that has to log in has done so. */
    boolean mustLogIn() {
        return mustLogIn;
    }

    EventLoop eventLoop() {
        return loop.eventLoop();
    }

    Executor slowRequests() {
        return network.slowRequests();
    }

    /** Lets small responses bypass the channel's handlers, from any thread. Only without encryption. */
    void bypassHandlers(SocketChannel socket) {
        writer.bypassHandlers(socket);
        direct = new DirectSender(info, socket, loop, network.metrics().bytesOut(), this::sentDirectly);
    }

    DirectSender direct() {
        return direct;
    }

    FrameReader reader() {
        return reader;
    }

    Watchdog watchdog() {
        return watchdog;
    }

    boolean isPaused() {
        return paused;
    }

    // Reading.

    @Override
    public boolean wantsFrames() {
        if (endsWhenAnswered || ended) {
            return false;
        }
        if (holds == 0 && inFlight.admitsNone()) {
            // The wait may be long, so the next request takes no memory yet.
            beginBurst();
            inFlight.announceNext();
            inFlight.holdNext();
        }
        if (holds > 0 || !hasRoom(1)) {
            pause();
            return false;
        }
        return !network.backpressure().isOverloaded() || waitForRoom();
    }

    @Override
    public boolean takeBeginning(int frameBytes) {
        if (!network.backpressure().takeBeginning(frameBytes)) {
            return waitForRoom();
        }
        requestBytes += FrameMemory.beginningOf(frameBytes);
        return true;
    }

    @Override
    public boolean takeRest(int frameBytes) {
        if (!network.backpressure().takeRest(frameBytes)) {
            return waitForRoom();
        }
        requestBytes += FrameMemory.restOf(frameBytes);
        return true;
    }

    @Override
    public void giveBack(int bytes) {
        requestBytes -= bytes;
        network.backpressure().giveBack(bytes);
    }

    /** Pauses reading until there is room. Returns false, so that callers can return the result. */
    private boolean waitForRoom() {
        pause();
        loop.waitForRoom(this);
        return false;
    }

    @Override
    public void frame(ByteBuf frame) {
        beginBurst();
        inFlight.announceNext();
        Pipeline pipeline = network.handler().pipelineOf(frame.readableBytes() < Integer.BYTES ? -1 : frame.getInt(0));
        if (!inFlight.admits(pipeline)) {
            waitingFrame = frame;
            inFlight.holdNext();
            return;
        }
        network.metrics().bytesIn().add(frame.readableBytes());
        Exchange exchange = new Exchange(this, frame, System.currentTimeMillis(), System.nanoTime());
        inFlight.add(exchange, pipeline);
        handle(exchange, () -> {
            if (login == null || login.admits(exchange, network.handler())) {
                network.handler().handle(exchange);
            }
        });
    }

    private void handle(Exchange exchange, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            LOG.error("Closed the connection of {}: one of its requests failed", info, e);
            exchange.answer(new Answer.Close("its request could not be handled"));
        }
    }

    /** Takes no further request until {@link #endHold}. */
    void hold() {
        holds++;
        pause();
    }

    void endHold() {
        holds--;
        if (holds == 0 && waitingFrame != null && !endsWhenAnswered && !ended) {
            ByteBuf next = waitingFrame;
            waitingFrame = null;
            frame(next);
            endBurst();
        }
        resumeReading();
    }

    /** Handles a request on another thread. Until {@code work} is done, the connection takes no further request. */
    void offload(Exchange exchange, Runnable work, Executor threads) {
        hold();
        threads.execute(() -> {
            handle(exchange, work);
            LateTasks.offer(loop.eventLoop(), this::endHold);
        });
    }

    @Override
    public void badFrame(String why) {
        network.metrics().badFrames().increment();
        closeWhenAnswered(why);
    }

    /** Closes the connection once earlier requests have been answered. */
    void closeWhenAnswered(String why) {
        Exchange last = new Exchange(this, Unpooled.EMPTY_BUFFER, System.currentTimeMillis(), System.nanoTime());
        inFlight.add(last, Pipeline.NONE);
        last.answer(new Answer.Close(why));
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        watchdog.noteTraffic();
        endBurst();
    }

    private void beginBurst() {
        if (!inReadBurst) {
            inReadBurst = true;
            network.handler().beginBurst();
        }
    }

    /** Handles and answers the requests that arrived together. */
    private void endBurst() {
        if (inReadBurst) {
            network.handler().endBurst();
            inReadBurst = false;
            flushAndReadOn();
        }
    }

    private void flushAndReadOn() {
        writer.flush();
        resumeReading();
        endIfAnswered();
        if (mayLendSocket()
                && inFlight.oldest().lendSocket()
                && inFlight.oldest().isAnswerNear()) {
            loop.pollFor(info);
        }
    }

    /** True if nothing is left to do after the next answer: no other answer to send, no pause to end, no closing. */
    private boolean mayLendSocket() {
        boolean onlyWaits = inFlight.size() == 1 && writer.unsentResponses() == 0;
        return direct != null && onlyWaits && !paused && !endsWhenAnswered && !ended;
    }

    /** Reads on if there is room. */
    void resumeReading() {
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
        return paused && !ended && holds == 0 && (reader.isMidFrame() || hasRoom(2));
    }

    /** Handles kept frames until the connection pauses again. Returns false if it could take none. */
    private boolean resumeOnce() {
        paused = false;
        boolean allProcessed = processKeptBytes();
        boolean tookFrames = inReadBurst;
        endBurst();
        if (allProcessed && !paused) {
            channel.config().setAutoRead(true);
        }
        return tookFrames;
    }

    private boolean processKeptBytes() {
        try {
            return reader.resume();
        } catch (OutOfMemoryError e) {
            // The error must not reach the caller, which may be handling a request of another connection.
            breakOff(e);
            return false;
        }
    }

    private void pause() {
        paused = true;
        inFlight.recallSocket();
        channel.config().setAutoRead(false);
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

    // Answering.

    /** Tells the connection that one of its requests has been answered. Called from any thread. */
    void answered() {
        // A shard often answers several requests at once. For example, one fetch of a follower commits the records of
        // many requests. So an answer waits a moment for the next ones. One system call then sends them all.
        if (loop.eventLoop().inEventLoop() && (inReadBurst || inFlight.size() < 2)) {
            sendAnswers();
        } else if (drainScheduled.compareAndSet(false, true)) {
            LateTasks.offer(loop.eventLoop(), this::sendScheduled);
        }
    }

    private void sendScheduled() {
        drainScheduled.set(false);
        sendAnswers();
    }

    private void sendAnswers() {
        for (Exchange next = inFlight.takeAnswered(); next != null; next = inFlight.takeAnswered()) {
            conclude(next.answer());
            next.end();
        }
        if (!inReadBurst) {
            flushAndReadOn();
        }
    }

    private void conclude(Answer answer) {
        switch (answer) {
            case Answer.Send send -> send(send);
            case Answer.Nothing nothing -> mute(nothing.throttleTimeMs());
            case Answer.Close close -> {
                if (!ended) {
                    LOG.info("Closed the connection of {}: {}", info, close.why());
                    end();
                }
            }
        }
    }

    private void send(Answer.Send send) {
        if (ended) {
            FileData.discard(send.body());
            return;
        }
        try {
            writer.write(send.body());
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            LOG.error("Closed the connection of {}: its response could not be written", info, e);
            end();
        }
        mute(send.throttleTimeMs());
    }

    private void sentDirectly() {
        watchdog.noteTraffic();
        sendAnswers();
    }

    private void responsesSent() {
        watchdog.noteTraffic();
        resumeReading();
        endIfAnswered();
    }

    private void mute(int throttleTimeMs) {
        if (throttleTimeMs != 0) {
            hold();
            LoopTimers.after(loop.eventLoop(), throttleTimeMs, TimeUnit.MILLISECONDS, this::endHold);
        }
    }

    // Closing.

    /** Reads no more, and closes the connection when all requests in flight have been answered. */
    void endWhenAnswered() {
        endsWhenAnswered = true;
        reader.stop();
        pause();
        endIfAnswered();
    }

    /** Closes the connection at once. Responses that were not sent are lost. */
    void closeNow() {
        ended = true;
        reader.stop();
        ChannelFuture unused = channel.close();
    }

    /** Closes the connection after the responses written so far have been sent. */
    private void end() {
        if (!ended) {
            ended = true;
            reader.stop();
            writer.flushAndClose();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        ended = true;
        endBurst();
        reader.discard();
        if (waitingFrame != null) {
            giveBack(waitingFrame.readableBytes());
            waitingFrame.release();
            waitingFrame = null;
        }
        writer.discard();
        loop.remove(this);
        network.metrics().connectionsClosed().increment();
        if (mustLogIn) {
            login.abandoned(info);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        breakOff(cause);
    }

    private void breakOff(Throwable cause) {
        switch (cause) {
            case IOException broken -> LOG.debug("Lost the connection of {}", info, broken);
            case OutOfMemoryError full ->
                LOG.error(
                        "Closed the connection of {}: not enough memory for its request: {}", info, full.getMessage());
            default -> LOG.error("Closed the connection of {}", info, cause);
        }
        closeNow();
    }

    private void endIfAnswered() {
        if (endsWhenAnswered && inFlight.isEmpty() && writer.unsentResponses() == 0) {
            end();
        }
    }
}
