package io.ottla.broker.node;

import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.OwnCall;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.shard.Waiting;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Asks this broker's handlers, without a connection or a login. It reaches no ACLs that a plug-in keeps. */
record OwnCalls(Node node, HandlerTable handlers, int timeoutMs, Waiting waiting) implements BrokerCalls {
    @Override
    public ApiMessage send(int brokerId, Call call) throws IOException {
        String listener = node.settings().network().interBrokerListenerName();
        var answer = OwnCall.begin(
                handlers,
                listener,
                call.newest(),
                Authorizers.ownAccess(node.settings()),
                node.machine().nowMs());
        try {
            waiting.await(answer, timeoutMs);
            return answer.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("this broker stops", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    "this broker does not respond to " + call.api().apiName(), e);
        }
    }
}
