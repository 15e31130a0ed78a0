package io.ottla.broker.testing.run;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.HandlerCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.Refusal;
import io.ottla.broker.testing.fault.DivertedAnswer;
import io.ottla.wire.io.ApiMessage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * A node's link to the network. Any thread may use it.
 *
 * <pre>
 *   whole ◄──► cut: requests and answers vanish. Their connections are closed when the cut ends
 *   whole, cut ──► dead: connections are closed at once
 * </pre>
 */
final class Cable {
    private static final String WHY = "a test has cut this node off";
    private static final long RETRY_MS = 100;

    /** Null while the cable is whole. Completes when the cut ends, and stays here if the cable is dead. */
    private final AtomicReference<CompletableFuture<Void>> cut = new AtomicReference<>();

    boolean isWhole() {
        return cut.get() == null;
    }

    void cut() {
        cut.compareAndSet(null, new CompletableFuture<>());
    }

    void mend() {
        endCut(null);
    }

    void die() {
        endCut(CompletableFuture.completedFuture(null));
    }

    private void endCut(CompletableFuture<Void> next) {
        CompletableFuture<Void> ended = cut.getAndSet(next);
        if (ended != null) {
            ended.complete(null);
        }
    }

    /** Puts the cable in front of the requests that this node gets. */
    HandlerCall before(HandlerCall next) {
        return new HandlerCall() {
            @Override
            public <Q extends ApiMessage, R extends ApiMessage> void handle(
                    ApiHandler<Q, R> handler, RequestContext context, Q request, Responder<R> client) {
                Responder<R> back = new DivertedAnswer<>(
                        client,
                        (response, throttleTimeMs) -> carry(
                                context,
                                () -> client.sendThrottled(response, throttleTimeMs),
                                () -> DivertedAnswer.drop(client, response, WHY)));
                carry(context, () -> next.handle(handler, context, request, back), () -> client.closeConnection(WHY));
            }
        };
    }

    private void carry(RequestContext context, Runnable delivery, Runnable loss) {
        CompletableFuture<Void> ongoing = cut.get();
        if (ongoing == null) {
            delivery.run();
            return;
        }
        // The memory of a request is freed as soon as its client gives up.
        CompletableFuture<Void> closed = new CompletableFuture<>();
        context.connection().attachments().whenClosed(() -> closed.complete(null));
        CompletableFuture<Void> unused = ongoing.runAfterEither(closed, loss);
    }

    /** Puts the cable in front of the requests that this node sends. */
    PeerCalls before(PeerCalls peers, Executor loop) {
        return new PeerCalls() {
            @Override
            public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
                if (isWhole()) {
                    peers.call(
                            node,
                            call,
                            outcome -> then.accept(
                                    isWhole() || !(outcome instanceof Outcome.Answered<R>)
                                            ? outcome
                                            : new Outcome.Disconnected<>(WHY)));
                    return;
                }
                try {
                    loop.execute(() ->
                            then.accept(new Outcome.Refused<>(new Refusal(Refusal.Cause.UNREACHABLE, WHY, RETRY_MS))));
                } catch (RejectedExecutionException ended) {
                    then.accept(new Outcome.Closed<>());
                }
            }

            @Override
            public void lookAgain(PeerAddress node) {
                peers.lookAgain(node);
            }

            @Override
            public void close() {
                peers.close();
            }
        };
    }
}
