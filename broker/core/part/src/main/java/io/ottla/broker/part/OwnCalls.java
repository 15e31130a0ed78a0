package io.ottla.broker.part;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.OwnCall;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.shard.Waiting;
import io.ottla.controller.access.AccessKeys;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Asks this broker's handlers, without a connection or a login. It reaches no ACLs that a plug-in keeps. */
public record OwnCalls(Node node, HandlerTable handlers, int timeoutMs, Waiting waiting) implements BrokerCalls {
    private Access ownAccess() {
        return AccessKeys.policy(node.settings().configs().given()).isPresent() ? Access.OWN : Access.UNLIMITED;
    }

    @Override
    public ApiMessage send(int brokerId, Call call) throws IOException {
        String listener = node.settings().network().interBrokerListenerName();
        var answer = OwnCall.begin(
                handlers, listener, call.newest(), ownAccess(), node.machine().nowMs());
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
