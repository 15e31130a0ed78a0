package io.ottla.broker.net.dispatch;

import io.ottla.broker.net.Answer;
import io.ottla.broker.net.Exchange;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.ThrottledResponse;
import java.util.concurrent.CompletionStage;

/**
 * Answers one request: applies the request quota, counts the result, and passes the answer to the connection. Any
 * thread may call it.
 */
final class Reply<Q extends ApiMessage, R extends ApiMessage> implements Responder<R> {
    private final Exchange exchange;
    private final RequestQuota quota;
    private final ApiHandler<Q, R> handler;
    private final RequestMetrics metrics;
    private final RequestContext context;
    private final Q request;

    /** True if the record of refusals needs the response. Used only by the thread that sends. */
    private boolean isRefusal;

    /** True if the record has this request already. The error in the response then needs no second entry. */
    private volatile boolean isRecorded;

    Reply(
            Exchange exchange,
            RequestQuota quota,
            ApiHandler<Q, R> handler,
            RequestMetrics metrics,
            RequestContext context,
            Q request) {
        this.exchange = exchange;
        this.quota = quota;
        this.handler = handler;
        this.metrics = metrics;
        this.context = context;
        this.request = request;
    }

    @Override
    public void offload(Runnable work) {
        exchange.offload(() -> runOrFail(work));
    }

    @Override
    public void offloadAfter(CompletionStage<?> ready, Runnable work) {
        exchange.offloadAfter(ready, () -> runOrFail(work));
    }

    private void runOrFail(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    @Override
    public void awaitFollowers() {
        exchange.expectAnswerSoon();
        exchange.releaseFrame();
    }

    @Override
    public void whenNextArrives(Runnable action) {
        exchange.whenNextArrives(action);
    }

    @Override
    public void whenHeapIsNeeded(Runnable action) {
        exchange.whenHeapIsNeeded(action);
    }

    @Override
    public void dismissClient() {
        exchange.dismissClient();
    }

    @Override
    public void send(R response) {
        sendThrottled(response, 0);
    }

    @Override
    public void sendThrottled(R response, int throttleTimeMs) {
        if (quota.isSet() && handler.isThrottled(context, request)) {
            quota.throttled(context, forTimeMs -> send(response, Math.max(throttleTimeMs, forTimeMs), forTimeMs));
        } else {
            send(response, throttleTimeMs, 0);
        }
    }

    /**
     * @param throttleTimeMs how long the client must wait: the longest time that any of its quotas demands
     * @param forTimeMs how long the request quota makes the client wait. If this is 0, the response already contains
     *     {@code throttleTimeMs}
     */
    private void send(R response, int throttleTimeMs, int forTimeMs) {
        if (forTimeMs > 0 && response instanceof ThrottledResponse throttled) {
            ThrottledResponse unused = throttled.throttleTimeMs(throttleTimeMs);
        }
        handler.countErrors(response, code -> isRefusal |= metrics.error(code, context.clientId()));
        if (isRefusal && !isRecorded) {
            metrics.refused(context, request, response);
        }
        MessageResponse body =
                new MessageResponse(handler.key(), context.apiVersion(), context.correlationId(), response);
        answer(new Answer.Send(body, throttleTimeMs));
    }

    @Override
    public void sendNothingThrottled(int throttleTimeMs) {
        answer(new Answer.Nothing(throttleTimeMs));
    }

    @Override
    public void closeConnection(String why) {
        answer(new Answer.Close(why));
    }

    @Override
    public void fail(Throwable cause) {
        if (cause instanceof UndecidedException undecided) {
            refuse(undecided.error());
            return;
        }
        String work = handler.key().apiName() + " version " + context.apiVersion();
        context.connection()
                .attachments()
                .refusals()
                .ifPresent(record -> record.addFailure(context.client(), work, cause));
        refuseRecorded(ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    /** As {@link #refuse}, for a request that the record of refusals has already, with its true cause. */
    void refuseRecorded(ErrorCode error) {
        isRecorded = true;
        refuse(error);
    }

    /** Answers the whole request with an error, or closes the connection if the API has no field for it. */
    private void refuse(ErrorCode error) {
        handler.failure(context, request, error)
                .ifPresentOrElse(this::send, () -> closeConnection("its request failed: " + error));
    }

    private void answer(Answer answer) {
        if (exchange.answer(answer)) {
            metrics.answered(context.apiVersion(), request, System.nanoTime() - exchange.receivedAtNs());
        }
    }
}
