package io.ottla.broker.data.logs;

import io.ottla.broker.net.dispatch.Responder;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireWriter;
import java.nio.ByteBuffer;

/** Keeps the outcome of one request to a {@link SimulatedBroker}, and checks that the response can be encoded. */
public final class Answered<R extends ApiMessage> implements Responder<R> {
    private final int version;
    private R response;
    private boolean nothing;
    private String closed;
    private Throwable failure;
    private int answers;
    private int throttledMs;
    private boolean offloaded;
    private boolean released;
    private Runnable whenNextArrives = () -> {};

    public Answered(int version) {
        this.version = version;
    }

    @Override
    public void offload(Runnable work) {
        offloaded = true;
        work.run();
    }

    @Override
    public void awaitFollowers() {
        released = true;
    }

    @Override
    public void whenNextArrives(Runnable action) {
        whenNextArrives = action;
    }

    /** Tells the handler that another request has arrived on the connection. */
    public void nextArrives() {
        whenNextArrives.run();
    }

    /** True if the handler no longer needs the request's memory. */
    public boolean isReleased() {
        return released;
    }

    /** True if the handler moved slow work to another thread, so that other clients need not wait for it. */
    public boolean tookLong() {
        return offloaded;
    }

    @Override
    public void send(R given) {
        ByteBuffer bytes = ByteBuffer.allocate(given.size(version) - given.externalSize(version));
        WireWriter writer = new WireWriter(bytes);
        given.write(writer, version);
        if (bytes.hasRemaining()) {
            throw new IllegalStateException("the response is smaller than its computed size");
        }
        writer.externals().forEach(external -> {
            if (!(external.records() instanceof LogSlice)) {
                throw new IllegalStateException("the network layer cannot send " + external.records());
            }
        });
        response = given;
        answers++;
    }

    @Override
    public void sendThrottled(R given, int throttleTimeMs) {
        throttledMs = throttleTimeMs;
        send(given);
    }

    @Override
    public void sendNothingThrottled(int throttleTimeMs) {
        throttledMs = throttleTimeMs;
        nothing = true;
        answers++;
    }

    @Override
    public void closeConnection(String why) {
        closed = why;
        answers++;
    }

    @Override
    public void fail(Throwable cause) {
        failure = cause;
        answers++;
    }

    public boolean isAnswered() {
        return answers > 0;
    }

    /** The response. Fails unless there was exactly one. */
    public R response() {
        if (failure != null) {
            throw new AssertionError("the handler failed", failure);
        }
        if (response == null || answers != 1) {
            throw new AssertionError("answered " + answers + " times, with " + response + ", closed: " + closed);
        }
        return response;
    }

    /** True if the handler ended the request as one that has no response, such as Produce with acks=0. */
    public boolean endedWithNothing() {
        return nothing && answers == 1;
    }

    /** The time for which the connection stays muted after the response. */
    public int throttledMs() {
        return throttledMs;
    }

    /** The reason for closing the connection; null when it stays open. */
    public String closedBecause() {
        return closed;
    }
}
