package io.ottla.broker.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.ottla.broker.net.http.ResponseSender.Part;
import io.ottla.storage.budget.Sender;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection of an HTTP port, with one request at a time. Owned by the port's loop.
 *
 * <pre>
 *   IDLE ─► HEAD ─► HANDLER ─► ANSWERED ─► REST ─► IDLE
 *                    ▲   │
 *                    BODY◄┘        a refusal or the last request ─► CLOSING        any phase ─► CLOSED
 * </pre>
 */
final class HttpConnection extends ChannelInboundHandlerAdapter implements Occupancy.Occupant {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);
    private static final long MEMORY_POLL_MS = 20;

    private final Occupancy occupancy;
    private final HttpLimits limits;
    private final Transport transport;
    private final Optional<RefusalNotes> notes;
    private final Consumer<HttpExchange> handlers;

    private ChannelHandlerContext context;
    private RequestReader reader;
    private ResponseSender sender;
    private Phase phase = Phase.IDLE;
    private long deadlineCheck;

    /** The body as far as it has arrived; null unless the handler waits for it. */
    private Gathering gathering;

    /** The part that the handler waits to pass on; null if there is none. */
    private Offer offer;

    private long bodyBytes;
    private long responseBytes;
    private boolean hasResponse;
    private boolean isLastRequest;

    private enum Phase {
        /** Waits for the first byte of a request, or for the handshake. */
        IDLE,
        HEAD,
        HANDLER,
        /** The handler waits for the body. */
        BODY,
        /** The handler has returned, and the response is still being sent. */
        ANSWERED,
        /** Discards an unread body. Many clients read the response only after they have sent everything. */
        REST,
        /** Discards all input. Closing with unread input would reset the connection, and lose the response. */
        CLOSING,
        CLOSED
    }

    /** @param keptBytes the memory that the handler keeps meanwhile; empty if it waits for the whole body */
    private record Gathering(ByteBuf bytes, int bytesMax, OptionalLong keptBytes, CompletableFuture<byte[]> done) {}

    private record Offer(Part part, long sinceCheck, CompletableFuture<Void> taken) {}

    /** @param handlers runs the handler on another thread */
    HttpConnection(
            Occupancy occupancy, Transport transport, Optional<RefusalNotes> notes, Consumer<HttpExchange> handlers) {
        this.notes = notes;
        this.occupancy = occupancy;
        this.limits = occupancy.limits();
        this.transport = transport;
        this.handlers = handlers;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        reader = new RequestReader(added);
        sender = new ResponseSender(added, this::onProgress);
        deadlineCheck = occupancy.checks() + HttpLimits.IDLE_CHECKS;
        occupancy.add(this, ofAddress());
    }

    @Override
    public void channelRead(ChannelHandlerContext unused, Object message) {
        ByteBuf received = (ByteBuf) message;
        try {
            if (phase != Phase.CLOSING && phase != Phase.CLOSED) {
                reader.add(received);
            }
        } finally {
            received.release();
        }
        read();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext unused) {
        passPartOfBody();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext unused, Object event) {
        transport
                .failureOfHandshake(event)
                .ifPresent(reason -> notes.ifPresent(own -> own.addFailedHandshake(transport.remote(), reason)));
        // A client may close its half after the request, and still read the response.
        if (transport.endsInput(event)) {
            reader.endInput();
            read();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext unused, Throwable cause) {
        LOG.debug("Closed {}", this, cause);
        closeNow();
    }

    @Override
    public void channelInactive(ChannelHandlerContext unused) {
        closeNow();
    }

    private void read() {
        switch (phase) {
            case IDLE -> readFirstByte();
            case HEAD -> readHead();
            case BODY -> readBody();
            case REST -> readRest();
            case CLOSING -> {
                if (reader.hasInputEnded()) {
                    var unused = context.close();
                }
            }
            case HANDLER, ANSWERED, CLOSED -> {}
        }
    }

    private void readFirstByte() {
        reader.skipLineEnds();
        if (reader.hasInput()) {
            awaitClient(Phase.HEAD, HttpLimits.PATIENCE_CHECKS);
            readHead();
        } else if (reader.hasInputEnded()) {
            var unused = context.close();
        }
    }

    private void readHead() {
        try {
            Optional<HttpRequest> head = reader.head();
            if (!countMemory()) {
                throw limits.noMemory();
            }
            if (head.isPresent()) {
                handle(head.get());
            }
        } catch (HttpRefusal refusal) {
            refuse(refusal);
        }
    }

    private void handle(HttpRequest head) throws HttpRefusal {
        if (!occupancy.canHandleMore(RequestReader.hasBody(head))) {
            throw limits.noHandler();
        }
        HttpExchange exchange = new HttpExchange(this, context.executor(), head, transport.ends(), notes);
        if (HttpUtil.is100ContinueExpected(head)) {
            var unused = context.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
        awaitHandler();
        handlers.accept(exchange);
    }

    private Sender ofAddress() {
        return Sender.withoutLogin(transport.client().getHostAddress(), "");
    }

    /** Counts the connection as this sender's. */
    void chargeTo(Sender client, CompletableFuture<Void> done) {
        if (occupancy.chargeTo(this, client)) {
            done.complete(null);
        } else {
            done.completeExceptionally(limits.noHandlerFor(client));
        }
    }

    /**
     * Reads the body for the handler, once the response so far has left.
     *
     * @param keptBytes present if the handler takes the body in parts
     */
    void gather(int bytesMax, OptionalLong keptBytes, CompletableFuture<byte[]> done) {
        if (phase != Phase.HANDLER) {
            done.completeExceptionally(closed());
            return;
        }
        gathering = new Gathering(context.alloc().directBuffer(0), bytesMax, keptBytes, done);
        if (!sender.isSending()) {
            beginGathering();
        }
    }

    private void beginGathering() {
        responseBytes = 0;
        awaitClient(Phase.BODY, hasResponse ? HttpLimits.IDLE_CHECKS : HttpLimits.BODY_CHECKS);
        readBody();
        passPartOfBody();
    }

    /** Gives all that has arrived to a handler that takes the body in parts. */
    private void passPartOfBody() {
        if (phase == Phase.BODY
                && gathering.keptBytes().isPresent()
                && gathering.bytes().isReadable()) {
            passBody();
        }
    }

    private void passBody() {
        byte[] body = ByteBufUtil.getBytes(gathering.bytes());
        endGathering().complete(body);
    }

    private void readBody() {
        ByteBuf bytes = gathering.bytes();
        int piecesBefore = bytes.readableBytes() / HttpLimits.OWN_BYTES;
        try {
            reader.body(bytes::writeBytes);
            if (bytes.readableBytes() > gathering.bytesMax()) {
                throw HttpRefusal.bodyBeyond(gathering.bytesMax());
            }
            bodyBytes =
                    gathering.keptBytes().orElse(0) + (reader.isComplete() ? bytes.readableBytes() : bytes.capacity());
            if (!countMemory()) {
                throw limits.noMemory();
            }
            if (reader.isComplete()) {
                passBody();
            } else if (bytes.readableBytes() / HttpLimits.OWN_BYTES > piecesBefore) {
                // Single bytes are no progress.
                occupancy.waitsFromNow(this);
            }
        } catch (HttpRefusal refusal) {
            bodyBytes = 0;
            countMemory();
            endGathering().completeExceptionally(refusal);
        }
    }

    private CompletableFuture<byte[]> endGathering() {
        CompletableFuture<byte[]> done = gathering.done();
        gathering.bytes().release();
        gathering = null;
        awaitHandler();
        return done;
    }

    /** Takes a part of the response, once the part before it has left and there is memory for it. */
    void send(Part part, CompletableFuture<Void> taken) {
        if (phase != Phase.HANDLER) {
            taken.completeExceptionally(closed());
            return;
        }
        offer = new Offer(part, occupancy.checks(), taken);
        if (!sender.isSending()) {
            takeOffer();
        }
    }

    private void takeOffer() {
        if (offer == null) {
            return;
        }
        Offer next = offer;
        long before = responseBytes;
        bodyBytes = 0;
        responseBytes = next.part().heldBytes();
        if (countMemory() || responseBytes <= HttpLimits.OWN_BYTES) {
            offer = null;
            hasResponse = true;
            isLastRequest |= next.part().head() != null
                    && !HttpUtil.isKeepAlive(next.part().head());
            awaitReading();
            sender.send(next.part());
            next.taken().complete(null);
        } else if (occupancy.checks() - next.sinceCheck() < HttpLimits.MEMORY_CHECKS) {
            responseBytes = before;
            var unused = context.executor().schedule(this::takeOffer, MEMORY_POLL_MS, TimeUnit.MILLISECONDS);
        } else {
            refuse(limits.noMemory());
        }
    }

    private void onProgress() {
        if (sender.isSending()) {
            awaitReading();
        } else if (phase == Phase.ANSWERED) {
            endResponse();
        } else if (phase == Phase.HANDLER) {
            awaitHandler();
            if (gathering != null) {
                beginGathering();
            } else {
                takeOffer();
            }
        }
    }

    /** @param isAnswered false if the handler has returned without passing on a whole response */
    void endHandler(boolean isAnswered) {
        if (phase == Phase.CLOSING || phase == Phase.CLOSED) {
            return;
        }
        if (!isAnswered) {
            closeNow();
        } else if (sender.isSending()) {
            phase = Phase.ANSWERED;
        } else {
            endResponse();
        }
    }

    private void endResponse() {
        responseBytes = 0;
        if (reader.isBroken()) {
            closeSoon();
        } else {
            awaitClient(Phase.REST, HttpLimits.PATIENCE_CHECKS);
            readRest();
        }
    }

    private void readRest() {
        try {
            reader.body(unread -> {});
        } catch (HttpRefusal malformed) {
            closeSoon();
            return;
        }
        if (!reader.isComplete()) {
            if (!countMemory() || isLastRequest) {
                closeSoon();
            }
        } else if (isLastRequest) {
            closeSoon();
        } else {
            reader.endRequest();
            hasResponse = false;
            countMemory();
            awaitClient(Phase.IDLE, HttpLimits.IDLE_CHECKS);
            readFirstByte();
        }
    }

    /** Returns false if the port has too little memory left. */
    private boolean countMemory() {
        return occupancy.hold(this, beyondOwn(reader.heldBytes() + bodyBytes) + beyondOwn(responseBytes));
    }

    private static long beyondOwn(long bytes) {
        return bytes > HttpLimits.OWN_BYTES ? bytes : 0;
    }

    private void awaitClient(Phase next, int checks) {
        phase = next;
        deadlineCheck = occupancy.checks() + checks;
        occupancy.waitsFromNow(this);
        context.channel().config().setAutoRead(true);
    }

    private void awaitReading() {
        deadlineCheck = occupancy.checks() + HttpLimits.PATIENCE_CHECKS;
        occupancy.waitsFromNow(this);
    }

    private void awaitHandler() {
        phase = Phase.HANDLER;
        occupancy.isHandled(this);
        context.channel().config().setAutoRead(false);
    }

    @Override
    public void checkDeadline() {
        if (occupancy.checks() <= deadlineCheck) {
            return;
        }
        switch (phase) {
            case HEAD -> refuse(limits.late("head", HttpLimits.PATIENCE_CHECKS));
            case BODY -> refuse(limits.late("body", hasResponse ? HttpLimits.IDLE_CHECKS : HttpLimits.BODY_CHECKS));
            case IDLE, HANDLER, ANSWERED, REST, CLOSING, CLOSED -> closeNow();
        }
    }

    @Override
    public boolean isBeingServed() {
        return phase == Phase.HANDLER || phase == Phase.BODY || phase == Phase.ANSWERED;
    }

    @Override
    public boolean isReceivingBody() {
        return phase == Phase.BODY;
    }

    @Override
    public void evict(HttpRefusal why) {
        if (phase == Phase.HEAD || (phase == Phase.BODY && !hasResponse)) {
            var unused = context.writeAndFlush(ResponseSender.refusal(why));
        }
        closeNow();
    }

    private void refuse(HttpRefusal why) {
        notes.ifPresent(own -> own.add(transport.remote(), "", "", "status " + why.status() + ", " + why.getMessage()));
        if (hasResponse) {
            closeNow();
        } else {
            var unused = context.writeAndFlush(ResponseSender.refusal(why));
            closeSoon();
        }
    }

    /** Tells the client that nothing follows, and gives it time to read what it has got. */
    private void closeSoon() {
        if (phase == Phase.CLOSED) {
            return;
        }
        boolean isBodyUnderWay = phase == Phase.REST && !reader.isComplete();
        int checks = isBodyUnderWay ? HttpLimits.PATIENCE_CHECKS : HttpLimits.CLOSING_CHECKS;
        forgetRequest();
        countMemory();
        awaitClient(Phase.CLOSING, checks);
        transport.endOutput();
        read();
    }

    private void closeNow() {
        if (phase != Phase.CLOSED) {
            phase = Phase.CLOSED;
            occupancy.remove(this);
            forgetRequest();
            transport.closeNow();
        }
    }

    private void forgetRequest() {
        reader.discardAll();
        sender.discard();
        bodyBytes = 0;
        responseBytes = 0;
        if (gathering != null) {
            gathering.bytes().release();
            gathering.done().completeExceptionally(closed());
            gathering = null;
        }
        if (offer != null) {
            offer.taken().completeExceptionally(closed());
            offer = null;
        }
    }

    static IOException closed() {
        return new IOException("the connection is closed");
    }

    @Override
    public String toString() {
        return transport.toString();
    }
}
