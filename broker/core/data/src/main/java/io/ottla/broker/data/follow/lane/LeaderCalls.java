package io.ottla.broker.data.follow.lane;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.Refusal;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Sends a follower's requests, over one connection to each leader. Outcomes come on any thread.
 *
 * @param peers connections for this purpose only. Other requests would wait behind a fetch
 * @param addresses takes a broker's id, and returns the address for requests from other brokers; empty while the broker
 *     is unknown
 * @param brokerEpoch the epoch of this broker's registration; -1 before that
 */
public record LeaderCalls(
        PeerCalls peers,
        IntFunction<Optional<PeerAddress>> addresses,
        int nodeId,
        LongSupplier brokerEpoch,
        int timeoutMs,
        RefusedResponses refusals) {
    /** From version 15 on, fetches contain the broker's epoch. All brokers of Kafka 4 support this version. */
    private static final VersionRange FETCH_VERSIONS =
            ApiKey.FETCH.versions().intersect(new VersionRange(15, FetchRequest.HIGHEST_VERSION));

    private static final long ADDRESS_RETRY_MS = 100;
    private static final long REGISTRATION_RETRY_MS = 50;

    /**
     * Nothing is fetched before this broker is registered. Otherwise the leader could add this replica to the in-sync
     * replicas too early. The registration would then remove the replica again, even if it is the last one in sync.
     */
    public void fetch(int leader, FetchRequest request, Consumer<Outcome<FetchResponse>> then) {
        long epoch = brokerEpoch.getAsLong();
        if (epoch < 0) {
            then.accept(new Outcome.Refused<>(new Refusal(
                    Refusal.Cause.UNREACHABLE, "this broker is not registered yet", REGISTRATION_RETRY_MS)));
            return;
        }
        request.replicaState(new FetchRequest.ReplicaState().replicaId(nodeId).replicaEpoch(epoch));
        send(leader, request, then);
    }

    /** Sends a fetch with a {@link FetchChecksum}. A corrupted request or response ends like a lost connection. */
    public void send(int leader, FetchRequest request, Consumer<Outcome<FetchResponse>> then) {
        FetchChecksum.addTo(request);
        call(
                leader,
                new PeerCall<>(ApiKey.FETCH, FETCH_VERSIONS, version -> request, FetchResponse::read, timeoutMs),
                outcome -> then.accept(unlessCorrupted(leader, outcome)));
    }

    private Outcome<FetchResponse> unlessCorrupted(int leader, Outcome<FetchResponse> outcome) {
        if (!(outcome instanceof Outcome.Answered<FetchResponse> answer)) {
            return outcome;
        }
        boolean isRequestCorrupt = answer.response().errorCode() == ErrorCode.CORRUPT_MESSAGE.code();
        if (!isRequestCorrupt && !FetchChecksum.isWrong(answer.response())) {
            return outcome;
        }
        String why = "the checksum of the " + (isRequestCorrupt ? "request" : "response") + " is wrong";
        answer.free();
        refusals.add(leader, why);
        return new Outcome.Disconnected<>(why);
    }

    /**
     * Ends the wait of the fetch at the leader. An Ottla leader answers a follower's waiting fetch when the next request
     * arrives. So this method sends any request, and ignores the answer.
     */
    void endWait(int leader) {
        PeerCall<ApiVersionsResponse> any = new PeerCall<>(
                ApiKey.API_VERSIONS,
                ApiKey.API_VERSIONS.versions(),
                version -> new ApiVersionsRequest().clientSoftwareName("ottla").clientSoftwareVersion("1"),
                ApiVersionsResponse::read,
                timeoutMs);
        call(leader, any, outcome -> {});
    }

    public void lookAgain(int leader) {
        addresses.apply(leader).ifPresent(peers::lookAgain);
    }

    public <R> void call(int leader, PeerCall<R> call, Consumer<Outcome<R>> then) {
        Optional<PeerAddress> address = addresses.apply(leader);
        if (address.isPresent()) {
            peers.call(address.get(), call, then);
        } else {
            then.accept(new Outcome.Refused<>(new Refusal(
                    Refusal.Cause.UNKNOWN_HOST, "broker " + leader + " is not registered", ADDRESS_RETRY_MS)));
        }
    }
}
