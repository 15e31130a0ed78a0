package io.ottla.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.ottla.broker.net.frame.FrameLimit;
import io.ottla.broker.net.frame.FrameReader;
import io.ottla.broker.net.frame.FrameSink;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection. It keeps the requests in flight in their order. Its {@link Intake} decides when to read on,
 * and its {@link AnswerQueue} sends the answers. Owned by its I/O loop. Other threads may call only {@link #answers},
 * {@link #direct}, and {@link #begin} in {@linkplain #offload offloaded} work.
 */
final class Connection extends ChannelInboundHandlerAdapter implements FrameSink, LargeResponses.Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** A connection moves only down this list, by {@link #close} or {@link #discard}. It may skip {@link #CLOSING}. */
    private enum State {
        OPEN,
        /** It takes no more requests, and closes when those in flight are answered. */
        CLOSING,
        /** It drops all further answers. Responses that are written already may still leave. */
        CLOSED
    }

    private final ConnectionInfo info;
    private final Channel channel;
    private final NetworkContext network;
    private final ConnectionLoop loop;
    private final FrameReader reader;
    private final ResponseWriter writer;
    private final Intake intake;
    private final AnswerQueue answers;
    private final Watchdog watchdog;
    private final ConnectionSender senders;
    private final KeptHeap kept;
    /** Null on a listener without logins. */
    private final Login login;
    /** Null on a listener with encryption. */
    private volatile DirectSender direct;

    private final RequestsInFlight inFlight = new RequestsInFlight();

    private Session session = Session.ANONYMOUS;
    private boolean mustLogIn;
    /** A request that was read, and waits for a place, a move, or the answers of another pipeline. Usually null. */
    private ByteBuf waitingFrame;
    /** Null unless the connection was accepted without a place, and has sent no request yet. */
    private AcceptGate.Claim placeClaim;

    private State state = State.OPEN;
    private boolean inReadBurst;
    private boolean isDiscarded;

    /** @param login null on a listener without logins */
    Connection(ConnectionInfo info, Channel channel, NetworkContext network, IoLoop first, Login login) {
        this.info = info;
        this.channel = channel;
        this.network = network;
        this.loop = new ConnectionLoop(this, channel, first);
        this.writer =
                new ResponseWriter(channel, network, bytes -> loop.get().responseBuffer(bytes), this::responsesSent);
        this.intake = new Intake(this, channel, network, loop, inFlight, writer);
        this.answers = new AnswerQueue(this, loop, inFlight, writer);
        this.reader = new FrameReader(this, intake, channel.alloc(), first.scratch(), network.maxFrameBytes());
        this.watchdog = new Watchdog(this, inFlight, writer, network);
        this.senders = new ConnectionSender(info);
        this.kept = new KeptHeap(this, network.costly().connections());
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
        kept.notePrincipal(next.principal());
        mustLogIn = false;
        reader.limitFrames(FrameLimit.ofRequests(network.maxFrameBytes()));
    }

    /** True until a client that has to log in has done so. */
    boolean mustLogIn() {
        return mustLogIn;
    }

    ConnectionLoop loop() {
        return loop;
    }

    /** Prepares the move to another loop. */
    void useBuffersOf(IoLoop next) {
        reader.useScratch(next.scratch());
        DirectSender former = direct;
        direct = former == null ? null : former.on(next);
    }

    CostlyWork costly() {
        return network.costly();
    }

    KeptHeap kept() {
        return kept;
    }

    ConnectionSender senders() {
        return senders;
    }

    @Override
    public boolean isGone() {
        return !channel.isActive();
    }

    @Override
    public ByteBufAllocator allocator() {
        return channel.alloc();
    }

    /** Lets small responses bypass the channel's handlers, from any thread. Only without encryption. */
    void bypassHandlers(SocketChannel socket) {
        writer.bypassHandlers(socket);
        direct = new DirectSender(
                info, socket, loop.get(), network.metrics().bytesOut(), () -> loop.run(this::sentDirectly));
    }

    AnswerQueue answers() {
        return answers;
    }

    ResponseWriter writer() {
        return writer;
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

    Intake intake() {
        return intake;
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    boolean isClosed() {
        return state == State.CLOSED;
    }

    /** Lets the first request wait until {@link Admission} gives the connection a place. */
    void needPlace(AcceptGate.Claim claim) {
        placeClaim = claim;
    }

    // Reading.

    @Override
    public boolean wantsFrames() {
        if (state != State.OPEN) {
            return false;
        }
        if (!intake.isHeld() && inFlight.admitsNone()) {
            // The wait may be long, so the next request takes no memory yet.
            beginBurst();
            answers.announceNext();
            inFlight.holdNext();
        }
        return intake.admitsFrame();
    }

    @Override
    public void frame(ByteBuf frame) {
        if (loop.isMoving()) {
            // The tasks of this request could overtake each other on their way to the other loop.
            waitingFrame = frame;
            return;
        }
        beginBurst();
        if (mustAskForPlace()) {
            waitingFrame = frame;
            waitForPlace(OwnCallers.sent(frame.nioBuffer()));
            return;
        }
        watchdog.noteRequest();
        answers.announceNext();
        Pipeline pipeline = network.handler().pipelineOf(frame.readableBytes() < Integer.BYTES ? -1 : frame.getInt(0));
        if (!inFlight.admits(pipeline)) {
            waitingFrame = frame;
            inFlight.holdNext();
            return;
        }
        network.metrics().bytesIn().add(frame.readableBytes());
        loop.noteRequest(frame.readableBytes());
        Exchange exchange = new Exchange(this, frame, pipeline);
        inFlight.add(exchange);
        handle(exchange, () -> {
            if (login == null || login.admits(exchange, network.handler())) {
                network.handler().handle(exchange);
            }
        });
    }

    /** True until a connection that was accepted without a place has asked for one. */
    boolean mustAskForPlace() {
        return placeClaim != null;
    }

    /** Reads nothing more until the connection has a place. */
    void waitForPlace(boolean isOwn) {
        intake.hold();
        placeClaim.make(isOwn, () -> loop.execute(this::endHold));
        placeClaim = null;
    }

    /** For any thread. */
    void handle(Exchange exchange, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            fail("handling the request", e);
            exchange.answer(new Answer.Close("its request could not be handled"));
        }
    }

    /** Ends an {@link Intake#hold}. After the last one, the request that has waited is handled. */
    void endHold() {
        intake.dropHold();
        if (!intake.isHeld() && waitingFrame != null && state == State.OPEN) {
            ByteBuf next = waitingFrame;
            waitingFrame = null;
            frame(next);
            endBurst();
        }
        intake.resume();
    }

    /** Handles a request on another thread. Until {@code work} is done, the connection takes no further request. */
    void offload(Exchange exchange, Runnable work, Executor threads) {
        intake.hold();
        threads.execute(() -> {
            handle(exchange, work);
            loop.execute(this::endHold);
        });
    }

    @Override
    public void badFrame(Cause cause, String why) {
        network.metrics().badFrames().increment();
        refuseInTurn(cause, why);
    }

    /** Queues a refusal behind the requests in flight. In its turn, the {@link AnswerQueue} records it and closes. */
    void refuseInTurn(Cause cause, String why) {
        Exchange last = new Exchange(this, Unpooled.EMPTY_BUFFER, Pipeline.NONE);
        inFlight.add(last);
        last.answer(new Answer.Close(cause, why));
    }

    /** Enters this connection's client into the node's record of refusals. */
    void refuse(Cause cause, String why) {
        info.attachments().refusals().ifPresent(record -> record.add(client(), new Refusal(cause, why)));
    }

    /**
     * As {@link #refuse}, for a failed login or TLS handshake. The entry belongs to no user, not even to the user of an
     * earlier login, since {@code why} may tell whether another user exists.
     */
    void refuseStranger(Cause cause, String why) {
        Client stranger = info.clientOf("", senders.latestClientId());
        info.attachments().refusals().ifPresent(record -> record.add(stranger, new Refusal(cause, why)));
    }

    /** Records that the broker has failed in some work for this connection's client. */
    void fail(String work, Throwable failure) {
        info.attachments().refusals().ifPresent(record -> record.addFailure(client(), work, failure));
    }

    private Client client() {
        return info.clientOf(mustLogIn ? "" : session.principal().toString(), senders.latestClientId());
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

    boolean isInBurst() {
        return inReadBurst;
    }

    /** Handles and answers the requests that arrived together. */
    void endBurst() {
        if (inReadBurst) {
            network.handler().endBurst();
            inReadBurst = false;
            flushAndReadOn();
        }
    }

    void flushAndReadOn() {
        writer.flush();
        intake.resume();
        closeIfAnswered();
        if (mayLendSocket()
                && inFlight.oldest().lendSocket()
                && inFlight.oldest().isAnswerNear()) {
            loop.get().pollFor(info);
        }
    }

    /** True if nothing is left to do after the next answer: no other answer to send, no pause to end, no closing. */
    private boolean mayLendSocket() {
        boolean onlyWaits = inFlight.size() == 1 && writer.unsentResponses() == 0;
        return direct != null && onlyWaits && !intake.isPaused() && state == State.OPEN;
    }

    /** Handles the bytes that were read before a pause. Returns true if none are left. */
    boolean processKeptBytes() {
        try {
            return reader.resume();
        } catch (OutOfMemoryError e) {
            // The error must not reach the caller, which may be handling a request of another connection.
            breakOff(e);
            return false;
        }
    }

    // Answering.

    private void sentDirectly() {
        watchdog.noteTraffic();
        answers.sendAll();
        loop.moveIfFree();
    }

    private void responsesSent() {
        watchdog.noteResponse();
        intake.resume();
        closeIfAnswered();
        loop.moveIfFree();
    }

    // Closing.

    /** Closes the connection. A later call can hasten the close, but never delays it. */
    void close(CloseWhen when) {
        switch (when) {
            case ANSWERED_WHILE_READING, ANSWERED -> {
                if (when == CloseWhen.ANSWERED) {
                    intake.pause();
                }
                if (state == State.OPEN) {
                    state = State.CLOSING;
                }
                reader.stop();
                closeIfAnswered();
            }
            case SENT -> {
                if (state != State.CLOSED) {
                    state = State.CLOSED;
                    reader.stop();
                    writer.flushAndClose();
                }
            }
            case NOW -> {
                state = State.CLOSED;
                reader.stop();
                ChannelFuture unused = channel.close();
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        discard();
    }

    /** Frees all that a closed connection holds. A second call does nothing. */
    void discard() {
        if (isDiscarded) {
            return;
        }
        isDiscarded = true;
        state = State.CLOSED;
        endBurst();
        reader.discard();
        if (waitingFrame != null) {
            intake.giveBack(waitingFrame.readableBytes());
            waitingFrame.release();
            waitingFrame = null;
        }
        inFlight.forEach(Exchange::abandon);
        writer.discard();
        kept.end();
        network.slowReaders().remove(info);
        loop.get().remove(this);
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
            case OutOfMemoryError full -> fail("finding memory for the request", full);
            default -> fail("reading the request", cause);
        }
        close(CloseWhen.NOW);
    }

    private void closeIfAnswered() {
        if (state == State.CLOSING && !loop.isMoving() && inFlight.isEmpty() && writer.unsentResponses() == 0) {
            close(CloseWhen.SENT);
        }
    }
}
