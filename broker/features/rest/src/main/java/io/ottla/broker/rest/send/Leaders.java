package io.ottla.broker.rest.send;

import io.ottla.broker.api.produce.RelayedProduce;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.OwnCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.ShardOverloadedException;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reaches the handlers of this broker and of others. Any thread may use it, and results come on any thread.
 *
 * @param others empty if no other node can join this one
 * @param listener the name of the listener whose logins the port has
 */
public record Leaders(
        Supplier<ClusterView> views,
        HandlerTable handlers,
        Optional<Others> others,
        String listener,
        LongSupplier clockMs) {
    /** The time for which a leader waits for its followers. */
    private static final int REPLICATION_TIMEOUT_MS = 10_000;

    private static final int RESPONSE_TIMEOUT_MS = REPLICATION_TIMEOUT_MS + 5_000;
    private static final short ACKS_ALL = -1;
    private static final int FIRST_VERSION_WITH_TAGS = 9;

    /** @param addresses finds a broker by its id */
    public record Others(PeerCalls peers, IntFunction<Optional<PeerAddress>> addresses) {}

    /**
     * Sends batches of one topic. After a failure of the result, they may be stored or not.
     *
     * @param user may write to the topic
     */
    CompletableFuture<ProduceResponse> produce(
            int leaderId, ProduceRequest.TopicProduceData data, RequestContext user) {
        if (leaderId != views.get().nodeId()) {
            return produceAtOther(leaderId, data, user.principal());
        }
        int bytes = data.partitionData().stream()
                .mapToInt(partition -> partition.records().sizeInBytes())
                .sum();
        // Calls of one HTTP request may overlap, so they cannot share the attachments of a connection.
        ConnectionInfo from = user.connection();
        var context = new RequestContext(
                new ConnectionInfo(from.id(), listener, from.local(), from.remote()),
                user.principal(),
                user.apiVersion(),
                0,
                user.clientId(),
                bytes,
                clockMs.getAsLong(),
                Access.UNLIMITED);
        try {
            return OwnCall.beginFor(context, handlers, requestFor(data)).thenApply(ProduceResponse.class::cast);
        } catch (ShardOverloadedException overloaded) {
            return CompletableFuture.failedFuture(overloaded);
        }
    }

    private static ProduceRequest requestFor(ProduceRequest.TopicProduceData data) {
        return new ProduceRequest()
                .acks(ACKS_ALL)
                .timeoutMs(REPLICATION_TIMEOUT_MS)
                .topicData(List.of(data));
    }

    private CompletableFuture<ProduceResponse> produceAtOther(
            int leaderId, ProduceRequest.TopicProduceData data, Principal user) {
        Optional<PeerAddress> address =
                others.flatMap(brokers -> brokers.addresses().apply(leaderId));
        if (address.isEmpty()) {
            return CompletableFuture.failedFuture(new IOException("broker " + leaderId + " has no address"));
        }
        IntFunction<ProduceRequest> request = version -> version < FIRST_VERSION_WITH_TAGS
                ? requestFor(data)
                : requestFor(data).unknownTaggedFields(List.of(RelayedProduce.fieldFor(user)));
        var call = new PeerCall<>(
                ApiKey.PRODUCE, ApiKey.PRODUCE.versions(), request, ProduceResponse::read, RESPONSE_TIMEOUT_MS);
        var response = new CompletableFuture<ProduceResponse>();
        others.orElseThrow().peers().call(address.get(), call, outcome -> {
            if (outcome instanceof Outcome.Answered<ProduceResponse> answered) {
                response.complete(answered.response());
            } else {
                response.completeExceptionally(new IOException("broker " + leaderId + " does not respond"));
            }
        });
        return response;
    }

    /** The result is empty while no controller hands out ids. */
    CompletableFuture<OptionalLong> newProducerId() {
        var request = new InitProducerIdRequest().transactionalId(null);
        return OwnCall.begin(handlers, listener, request, clockMs.getAsLong())
                .thenApply(InitProducerIdResponse.class::cast)
                .thenApply(response -> response.errorCode() == ErrorCode.NONE.code()
                        ? OptionalLong.of(response.producerId())
                        : OptionalLong.empty());
    }

    /** Asks for a topic as a producer does, which creates it if the cluster and the user's rights allow that. */
    CompletableFuture<ErrorCode> askFor(String topic, RequestContext user) {
        var request = new MetadataRequest()
                .allowAutoTopicCreation(true)
                .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(topic)));
        return OwnCall.beginFor(user, handlers, request)
                .thenApply(MetadataResponse.class::cast)
                .thenApply(response ->
                        ErrorCode.forCode(response.topics().getFirst().errorCode()));
    }
}
