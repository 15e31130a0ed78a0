package io.ottla.broker.control.balance;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Waiting;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Asks in the name of this node, with its certificate and its login. Of several brokers, it asks the first. */
public record OwnCalls(PeerCalls peers, Waiting waiting) implements AdminCalls {
    /** @param self this broker, if it is registered */
    public ClusterAdmin adminAt(Optional<PeerAddress> self) {
        return new ClusterAdmin(this, self.stream().toList(), ClusterAdmin.KEEP_FREE_PERCENT);
    }

    @Override
    public <R> R ask(List<PeerAddress> anyOf, PeerCall<R> call) throws IOException {
        PeerAddress broker =
                anyOf.stream().findFirst().orElseThrow(() -> new IOException("this broker is not registered"));
        String problem = broker + " does not answer " + call.api().apiName();
        CompletableFuture<Outcome<R>> told = new CompletableFuture<>();
        peers.call(broker, call, told::complete);
        try {
            waiting.await(told, call.timeoutMs());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(problem, e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(problem, e);
        }
        if (told.join() instanceof Outcome.Answered<R> answered) {
            return answered.response();
        }
        throw new IOException(problem + ": " + told.join());
    }

    @Override
    public String adviceOnRights() {
        return "add the brokers' user to super.users";
    }
}
