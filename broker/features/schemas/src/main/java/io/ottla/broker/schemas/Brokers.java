package io.ottla.broker.schemas;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ListOffsetsResponse;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Asks this broker and others. A connection answers in order, so each thread that asks has an instance of its own. Any
 * thread may call {@link #abandon} and {@link #close}.
 */
final class Brokers {
    static final byte READ_COMMITTED = 1;

    /** Longer than a fetch waits for records. */
    static final int ANSWER_TIMEOUT_MS = 15_000;

    private final SchemaEnvironment node;
    private final Optional<PeerCalls> peers;
    private final Queue<CompletableFuture<?>> open = new ConcurrentLinkedQueue<>();

    Brokers(SchemaEnvironment node) {
        this.node = node;
        this.peers = node.network().connections().get();
    }

    <R> R ask(int brokerId, ApiMessage request, Class<R> type, Deadline deadline) throws UnavailableException {
        return deadline.await(send(brokerId, request, type), "broker " + brokerId + " does not respond");
    }

    <R> CompletableFuture<R> send(int brokerId, ApiMessage request, Class<R> type) {
        CompletableFuture<ApiMessage> answer = new CompletableFuture<>();
        open.add(answer);
        if (brokerId == node.id()) {
            var unused = node.network().own().apply(request).whenComplete((response, failure) -> {
                if (failure == null) {
                    answer.complete(response);
                } else {
                    answer.completeExceptionally(failure);
                }
            });
        } else {
            sendToOther(brokerId, request, answer);
        }
        return answer.whenComplete((response, failure) -> open.removeIf(CompletableFuture::isDone))
                .thenApply(type::cast);
    }

    private void sendToOther(int brokerId, ApiMessage request, CompletableFuture<ApiMessage> answer) {
        Optional<PeerAddress> address = node.network().addresses().apply(brokerId);
        if (address.isEmpty()) {
            answer.completeExceptionally(new UnavailableException(
                    brokerId < 0 ? "a partition has no leader" : "broker " + brokerId + " has no address"));
            return;
        }
        ApiKey api = ApiKey.find(request.apiKey());
        var call = new BrokerCalls.Call(api, version -> request, false);
        Consumer<Outcome<ApiMessage>> then = outcome -> {
            if (outcome instanceof Outcome.Answered<ApiMessage> answered) {
                answer.complete(answered.response());
            } else {
                answer.completeExceptionally(new UnavailableException("broker " + brokerId + " does not respond"));
            }
        };
        peers.orElseThrow()
                .call(
                        address.get(),
                        new PeerCall<>(api, api.versions(), call.request(), call::readAnswer, ANSWER_TIMEOUT_MS),
                        then);
    }

    /** Asks for an offset. A new leader refuses to tell the latest one until it knows which records are committed. */
    long offsetAt(long timestamp, Leader leader, Deadline deadline) throws UnavailableException {
        var request = PartitionReads.request(List.of(Leader.PARTITION), leader.epoch(), timestamp)
                .isolationLevel(READ_COMMITTED);
        var found = ask(leader.id(), request, ListOffsetsResponse.class, deadline)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        UnavailableException.ifError(leader.id(), found.errorCode());
        return found.offset();
    }

    /** Ends the waits for answers, since a silent leader would hold them up long after it was replaced. */
    void abandon() {
        open.forEach(answer -> answer.completeExceptionally(new UnavailableException("its leader has changed")));
    }

    void close() {
        peers.ifPresent(PeerCalls::close);
    }
}
