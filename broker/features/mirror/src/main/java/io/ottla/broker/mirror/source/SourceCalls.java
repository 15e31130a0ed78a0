package io.ottla.broker.mirror.source;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.shard.Waiting;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Asks the brokers of a source, and waits for the answers. The messages of its exceptions are for users. For one thread. */
public final class SourceCalls implements BrokerCalls {
    private static final int FIRST_VERSION_WITH_RIGHTS = 8;

    private final SourceCluster source;
    private final PeerCalls peers;
    private final Waiting waiting;

    /** The address that last proved to be the source's. Null before {@link #describe}. */
    private PeerAddress any;

    public SourceCalls(SourceCluster source, PeerCalls peers, Waiting waiting) {
        this.source = source;
        this.peers = peers;
        this.waiting = waiting;
    }

    /**
     * Describes all topics. Call this first, since it finds the brokers.
     *
     * @param clusterId the id that the source must have; empty if any will do
     */
    public MetadataResponse describe(Optional<String> clusterId, boolean withRights) throws IOException {
        IntFunction<ApiMessage> request = version -> new MetadataRequest()
                .topics(null)
                .allowAutoTopicCreation(false)
                .includeTopicAuthorizedOperations(withRights && version >= FIRST_VERSION_WITH_RIGHTS);
        Set<String> failures = new LinkedHashSet<>();
        for (PeerAddress address : Stream.concat(Stream.ofNullable(any), source.anyOf().stream())
                .distinct()
                .toList()) {
            try {
                var metadata = (MetadataResponse) send(address, new Call(ApiKey.METADATA, request, true));
                if (clusterId.isEmpty() || clusterId.get().equals(metadata.clusterId())) {
                    any = address;
                    source.learn(metadata);
                    return metadata;
                }
                failures.add(SourceCluster.describeStranger(address, metadata.clusterId(), clusterId.get()));
            } catch (IOException e) {
                failures.add(e.getMessage());
            }
        }
        throw new IOException(String.join("; ", failures));
    }

    @Override
    public ApiMessage send(int brokerId, Call call) throws IOException {
        PeerAddress address = brokerId == ANY
                ? any
                : source.addressOf(brokerId)
                        .orElseThrow(() -> new IOException("broker " + brokerId + " of the source is not running"));
        return send(address, call);
    }

    private ApiMessage send(PeerAddress address, Call call) throws IOException {
        CompletableFuture<Outcome<ApiMessage>> told = new CompletableFuture<>();
        int timeoutMs = SourceCluster.TIMEOUT_MS;
        peers.call(
                address,
                new PeerCall<>(call.api(), call.api().versions(), call.request(), call::readAnswer, timeoutMs),
                told::complete);
        try {
            waiting.await(told, 2L * timeoutMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            told.complete(new Outcome.Closed<>());
        } catch (ExecutionException | TimeoutException e) {
            told.complete(new Outcome.TimedOut<>());
        }
        if (told.join() instanceof Outcome.Answered<ApiMessage> answered) {
            return answered.response();
        }
        throw new IOException(SourceCluster.describe(address, told.join()));
    }
}
