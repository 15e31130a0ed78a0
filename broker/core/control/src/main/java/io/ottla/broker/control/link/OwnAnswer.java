package io.ottla.broker.control.link;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.io.ApiMessage;
import java.util.concurrent.CompletionStage;

/**
 * Passes the answer of this node's own controller to the client. The client does not get the answer NOT_CONTROLLER.
 * Instead, the request is tried again until it times out.
 */
record OwnAnswer<R extends ApiMessage>(ApiHandler<?, R> handler, Responder<R> client, ControllerRequest.Attempt attempt)
        implements Responder<R> {

    @Override
    public void offload(Runnable work) {
        client.offload(work);
    }

    @Override
    public void offloadAfter(CompletionStage<?> ready, Runnable work) {
        client.offloadAfter(ready, work);
    }

    @Override
    public void send(R response) {
        sendThrottled(response, 0);
    }

    @Override
    public void sendThrottled(R response, int throttleTimeMs) {
        if (NotController.isSaidBy(response, handler)) {
            attempt.failed();
        } else {
            attempt.answered(() -> client.sendThrottled(response, throttleTimeMs));
        }
    }

    @Override
    public void sendNothingThrottled(int throttleTimeMs) {
        attempt.answered(() -> client.sendNothingThrottled(throttleTimeMs));
    }

    @Override
    public void closeConnection(String why) {
        attempt.answered(() -> client.closeConnection(why));
    }

    @Override
    public void fail(Throwable cause) {
        attempt.answered(() -> client.fail(cause));
    }
}
