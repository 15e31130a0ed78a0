package io.ottla.broker.control.reach;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tries the way to other brokers, with one probe at a time for each. A large probe follows a small one that was
 * answered. So its failure is one of its size, and none of the connection. Any thread may use this.
 */
final class Probes {
    private final PeerCalls connections;
    private final PeerCalls noted;
    private final Answers answers;
    private final Delays delays;
    private final PeerCall<ApiVersionsResponse> small;
    private final PeerCall<ApiVersionsResponse> large;
    private final Set<Integer> open = ConcurrentHashMap.newKeySet();
    private final Set<Integer> losingLarge = ConcurrentHashMap.newKeySet();

    Probes(PeerCalls connections, Answers answers, Delays delays, int timeoutMs) {
        this.connections = connections;
        this.noted = answers.noting(connections);
        this.answers = answers;
        this.delays = delays;
        this.small = probe(List.of(), timeoutMs);
        this.large = probe(PaddingField.question(), timeoutMs);
    }

    private static PeerCall<ApiVersionsResponse> probe(List<RawTaggedField> fields, int timeoutMs) {
        return new PeerCall<>(
                ApiKey.API_VERSIONS,
                ApiKey.API_VERSIONS.versions(),
                version -> new ApiVersionsRequest()
                        .clientSoftwareName("ottla")
                        .clientSoftwareVersion("1")
                        .unknownTaggedFields(fields),
                ApiVersionsResponse::read,
                timeoutMs);
    }

    void send(PeerAddress broker, boolean addsLarge) {
        if (open.add(broker.nodeId())) {
            long sentRound = delays.round();
            connections.call(broker, small, outcome -> {
                delays.note(broker.nodeId(), outcome, sentRound, false);
                boolean isAnswered = outcome instanceof Outcome.Answered<ApiVersionsResponse>;
                if (isAnswered) {
                    answers.heard(broker.nodeId());
                }
                if (isAnswered && addsLarge) {
                    long largeRound = delays.round();
                    noted.call(broker, large, second -> largeEnded(broker.nodeId(), second, largeRound));
                } else {
                    open.remove(broker.nodeId());
                }
            });
        }
    }

    private void largeEnded(int brokerId, Outcome<ApiVersionsResponse> outcome, long sentRound) {
        delays.note(brokerId, outcome, sentRound, true);
        if (outcome instanceof Outcome.Answered<ApiVersionsResponse>) {
            losingLarge.remove(brokerId);
            answers.proven(brokerId);
        } else if (outcome instanceof Outcome.TimedOut<ApiVersionsResponse>) {
            losingLarge.add(brokerId);
        }
        open.remove(brokerId);
    }

    /** True from a large probe that has timed out, until one is answered. */
    boolean losesLarge(int brokerId) {
        return losingLarge.contains(brokerId);
    }

    /** Forgets the failures of the brokers that are no longer active. */
    void retain(Set<Integer> active) {
        losingLarge.retainAll(active);
    }
}
