package io.ottla.broker.control.quorum;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.quorum.CheckedChange;
import io.ottla.controller.quorum.CheckedRequest;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Passes requests of other nodes to this node's controller, the {@link QuorumMember}, and returns its answers. Any
 * thread may call this class. The waiting requests are owned by the thread of {@code loop}.
 */
public final class InboundRequests {
    /** How long a request may wait for its answer. A controller that has failed never answers. */
    private static final long PATIENCE_MS = 30_000;

    private static final String NOT_RUNNING = "this node's controller is not running";

    private final Executor loop;
    private final Function<String, KnownQuorum> quorum;
    private final Map<Long, Waiting> waiting = new LinkedHashMap<>();
    private final FoundLeader foundLeader = new FoundLeader();
    private QuorumMember core;
    private long lastCorrelation;

    private record Waiting(long receivedAtMs, Consumer<RaftMessage.Answer> answer, Consumer<String> close) {}

    /** @param quorum returns the quorum as this node knows it now, with the addresses for the given listener */
    public InboundRequests(Executor loop, Function<String, KnownQuorum> quorum) {
        this.loop = loop;
        this.quorum = quorum;
    }

    /** The quorum as this node knows it now, with the addresses for {@code listener}. */
    public KnownQuorum quorum(String listener) {
        return quorum.apply(listener);
    }

    /** The latest address of the quorum's leader that another node has sent. */
    public FoundLeader foundLeader() {
        return foundLeader;
    }

    /**
     * Answers a refused request at once, and passes a valid request to the controller. If a request gets no answer in
     * time, its connection is closed when the next request arrives.
     *
     * @param response builds the response from the request and the answer
     */
    public <Q extends RaftMessage.Request, R extends ApiMessage> void pass(
            RequestContext context,
            CheckedRequest<Q, R> checked,
            Responder<? super R> responder,
            BiFunction<Q, RaftMessage.Answer, R> response) {
        switch (checked) {
            case CheckedRequest.Refused<Q, R> refused -> responder.send(refused.response());
            case CheckedRequest.Valid<Q, R> valid -> {
                Waiting request = new Waiting(
                        context.receivedAtMs(),
                        answer -> responder.send(response.apply(valid.request(), answer)),
                        responder::closeConnection);
                loop.execute(() -> pass(valid.sender(), valid.request(), request));
            }
        }
    }

    /**
     * Passes a request to change the voters to the controller.
     *
     * @param answer gets the error, which may be NONE
     */
    public void change(CheckedChange checked, Consumer<ApiError> answer) {
        switch (checked) {
            case CheckedChange.Refused refused -> answer.accept(refused.error());
            case CheckedChange.Valid valid ->
                loop.execute(() -> {
                    if (core == null) {
                        answer.accept(new ApiError(ErrorCode.NOT_LEADER_OR_FOLLOWER, null));
                    } else {
                        core.change(valid.change(), answer);
                    }
                });
        }
    }

    private void pass(int sender, RaftMessage.Request message, Waiting request) {
        dropForgotten(request.receivedAtMs());
        if (core == null) {
            request.close().accept(NOT_RUNNING);
            return;
        }
        lastCorrelation++;
        waiting.put(lastCorrelation, request);
        core.received(new Envelope(sender, lastCorrelation, message));
    }

    private void dropForgotten(long nowMs) {
        Iterator<Waiting> oldestFirst = waiting.values().iterator();
        while (oldestFirst.hasNext()) {
            Waiting request = oldestFirst.next();
            if (nowMs - request.receivedAtMs() < PATIENCE_MS) {
                return;
            }
            oldestFirst.remove();
            request.close().accept("the quorum has not responded to its request");
        }
    }

    /** Passes requests to {@code member} from now on. */
    void connect(QuorumMember member) {
        loop.execute(() -> core = member);
    }

    /** Closes the connections of waiting and future requests. Called when the controller has stopped. */
    public void disconnect() {
        loop.execute(() -> {
            core = null;
            waiting.values().forEach(request -> request.close().accept(NOT_RUNNING));
            waiting.clear();
        });
    }

    void answer(long correlation, RaftMessage.Answer answer) {
        loop.execute(() -> {
            Waiting request = waiting.remove(correlation);
            if (request != null) {
                request.answer().accept(answer);
            }
        });
    }
}
