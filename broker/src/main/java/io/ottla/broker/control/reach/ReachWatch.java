package io.ottla.broker.control.reach;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Probes the brokers that answer nothing, and reports those that stay silent. Owned by the shard of the heartbeats. */
public final class ReachWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ReachWatch.class);

    private final Supplier<Collection<BrokerRegistration>> others;
    private final IntFunction<Optional<PeerAddress>> addresses;
    private final Answers answers;
    private final PeerCalls probes;
    private final int roundMs;
    private final PeerCall<ApiVersionsResponse> probe;
    private final Silences silences = new Silences();

    /** The brokers with an open probe. Any thread may end one. */
    private final Set<Integer> probed = ConcurrentHashMap.newKeySet();

    private volatile Map<Integer, Long> unreached = Map.of();

    /**
     * @param others returns the other active brokers
     * @param addresses takes a broker's id, and returns its address for other brokers
     * @param connections for the probes alone, which must not wait behind other requests
     * @param patienceMs the silence after which a broker counts as unreachable
     */
    public ReachWatch(
            Supplier<Collection<BrokerRegistration>> others,
            IntFunction<Optional<PeerAddress>> addresses,
            Answers answers,
            PeerCalls connections,
            int patienceMs) {
        this.others = others;
        this.addresses = addresses;
        this.answers = answers;
        this.probes = answers.noting(connections);
        this.roundMs = Math.max(1, patienceMs / Silences.ROUNDS_UNTIL_UNREACHED);
        this.probe = new PeerCall<>(
                ApiKey.API_VERSIONS,
                ApiKey.API_VERSIONS.versions(),
                version -> new ApiVersionsRequest().clientSoftwareName("ottla").clientSoftwareVersion("1"),
                ApiVersionsResponse::read,
                Math.max(1, patienceMs / 2));
    }

    /** The ids of the brokers that this one cannot reach, ascending. Called from any thread. */
    public List<Integer> unreached() {
        return List.copyOf(unreached.keySet());
    }

    /** Says that this broker cannot reach another, and what to do. Called from any thread. */
    public String describe(int brokerId) {
        return "This broker cannot reach broker " + brokerId
                + addresses.apply(brokerId).map(address -> " at " + address).orElse(", which lacks the listener")
                + ", although that broker is active. Check the firewall between them, its advertised.listeners, and"
                + " their certificates and logins";
    }

    /**
     * Ends a round now, and at intervals until the shard ends.
     *
     * @param onChange gets the epochs of the unreachable brokers, by their ids
     */
    public void check(ShardTurn turn, Consumer<Map<Integer, Long>> onChange) {
        turn.timers().at(turn.nowMs() + roundMs, nowMs -> check(turn, onChange));
        Map<Integer, Long> active = new TreeMap<>();
        others.get().forEach(broker -> active.put(broker.id(), broker.epoch()));
        silences.endRound(active, answers::take);
        active.keySet().stream().filter(silences::needsProbe).forEach(this::probe);
        Map<Integer, Long> before = unreached;
        unreached = silences.unreached();
        if (!unreached.equals(before)) {
            onChange.accept(unreached);
            log(before.keySet(), active.keySet());
        }
    }

    private void probe(int brokerId) {
        Optional<PeerAddress> address = addresses.apply(brokerId);
        if (address.isPresent() && probed.add(brokerId)) {
            probes.call(address.get(), probe, outcome -> probed.remove(brokerId));
        }
    }

    private void log(Set<Integer> before, Set<Integer> active) {
        for (int id : active) {
            if (unreached.containsKey(id) && !before.contains(id)) {
                LOG.warn("{}", describe(id));
            } else if (!unreached.containsKey(id) && before.contains(id)) {
                LOG.info("This broker reaches broker {} again", id);
            }
        }
    }
}
