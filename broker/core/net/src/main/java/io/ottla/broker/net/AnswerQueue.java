package io.ottla.broker.net;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Carries out the answers of one connection, in the order of their requests. Owned by the connection's I/O loop. Other
 * threads may call only {@link #answered} and {@link #countsTraffic}.
 */
final class AnswerQueue {
    private final Connection connection;
    private final ConnectionLoop loop;
    private final RequestsInFlight inFlight;
    private final ResponseWriter writer;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    /** Null unless the server counts traffic. Set before the first request. */
    private ConnectionTraffic traffic;

    AnswerQueue(Connection connection, ConnectionLoop loop, RequestsInFlight inFlight, ResponseWriter writer) {
        this.connection = connection;
        this.loop = loop;
        this.inFlight = inFlight;
        this.writer = writer;
    }

    void countTraffic(boolean needsLogin) {
        traffic = new ConnectionTraffic(needsLogin);
    }

    boolean countsTraffic() {
        return traffic != null;
    }

    /** Tells that one of the requests has been answered. */
    void answered() {
        // A shard often answers several requests at once. For example, one fetch of a follower commits the records of
        // many requests. So an answer waits a moment for the next ones. One system call then sends them all.
        if (loop.isCurrentThread() && (connection.isInBurst() || inFlight.size() < 2)) {
            sendAll();
        } else if (isScheduled.compareAndSet(false, true)) {
            loop.execute(this::sendScheduled);
        }
    }

    private void sendScheduled() {
        isScheduled.set(false);
        sendAll();
    }

    /** Sends the answers that no unanswered request precedes. */
    void sendAll() {
        if (loop.isMoving()) {
            return;
        }
        for (Exchange next = inFlight.takeAnswered(); next != null; next = inFlight.takeAnswered()) {
            finish(next);
        }
        if (!connection.isInBurst()) {
            connection.flushAndReadOn();
        }
    }

    /** Tells the oldest request that another one has arrived. First finishes a request that another thread has answered. */
    void announceNext() {
        Exchange sent = inFlight.takeSent();
        if (sent != null) {
            finish(sent);
        }
        inFlight.announceNext();
    }

    /** Each request leaves the connection by this method. */
    private void finish(Exchange exchange) {
        if (traffic != null) {
            traffic.add(loop.get(), exchange, sentBytesOf(exchange));
        }
        conclude(exchange.answer());
        exchange.end();
    }

    /** A response that another thread has sent already has become {@code Nothing}. */
    private int sentBytesOf(Exchange exchange) {
        return switch (exchange.answer()) {
            case Answer.Send send -> connection.isClosed() ? 0 : exchange.responseBytes();
            case EncodedResponse encoded -> connection.isClosed() ? 0 : exchange.responseBytes();
            case Answer.Nothing nothing -> exchange.responseBytes();
            case Answer.Close close -> 0;
        };
    }

    private void conclude(Answer answer) {
        switch (answer) {
            case Answer.Send send -> send(send);
            case EncodedResponse encoded -> send(encoded);
            case Answer.Nothing nothing -> mute(nothing.throttleTimeMs());
            case Answer.Close close -> close(close);
        }
    }

    private void close(Answer.Close close) {
        close.failure().ifPresent(failure -> connection.fail(close.why(), failure));
        if (!connection.isClosed()) {
            if (close.failure().isEmpty()) {
                connection.refuse(close.cause(), close.why());
            }
            connection.close(CloseWhen.SENT);
        }
    }

    private void send(Answer.Send send) {
        if (connection.isClosed()) {
            FileData.discard(send.body());
            return;
        }
        try {
            writer.write(send.body());
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            close(Answer.Close.ofUnwritten(e));
        }
        mute(send.throttleTimeMs());
    }

    private void send(EncodedResponse encoded) {
        if (connection.isClosed()) {
            encoded.release();
        } else {
            writer.write(encoded);
            mute(encoded.throttleTimeMs());
        }
    }

    private void mute(int throttleTimeMs) {
        if (throttleTimeMs != 0) {
            if (traffic != null) {
                traffic.addPause(throttleTimeMs, System.nanoTime());
            }
            connection.intake().hold();
            LoopTimers.after(loop.get().eventLoop(), throttleTimeMs, TimeUnit.MILLISECONDS, connection::endHold);
        }
    }
}
