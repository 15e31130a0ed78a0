package io.ottla.broker.control.reach;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.decide.Reach;
import io.ottla.controller.image.BrokerRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the brokers that deliver nothing, or no large messages. Owned by the shard of the heartbeats. */
public final class ReachWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ReachWatch.class);

    /**
     * The brokers take turns at getting a large probe without a cause. Followers have nothing to wait for if the large
     * requests of producers never reach the leader.
     */
    private static final int ROUNDS_OF_TURN = 3;

    /** With longer rounds, a broker would count as answering for longer than a short session. */
    private static final int WITNESS_ROUND_MAX_MS = 500;

    /** An overload comes and goes, and concerns many brokers. It gets one warning in this many rounds. */
    private static final int ROUNDS_OF_OVERLOAD_WARNING = 120;

    /** An overload first looks like a firewall. It shows only when the late answers come, so the log waits for them. */
    private static final int ROUNDS_UNTIL_NETWORK_WARNING = 20;

    private final Supplier<Collection<BrokerRegistration>> others;
    private final Supplier<Set<Integer>> hung;
    private final IntFunction<Optional<PeerAddress>> addresses;
    private final Answers answers;
    private final Probes probes;
    private final int roundMs;
    private final Silences silences = new Silences();
    private final Delays delays = new Delays();
    /** The brokers whose silence the log has put down to the network. */
    private final Set<Integer> warnedOf = new HashSet<>();

    /** For each unreached broker, the rounds in which no overload has explained its silence. */
    private final Map<Integer, Integer> unexplainedRounds = new HashMap<>();

    private long nextOverloadWarningRound;
    private Reach told = Reach.UNTOLD;

    private volatile Map<Integer, Long> unreached = Map.of();

    /**
     * @param others returns the other active brokers
     * @param hung returns the ids of the brokers whose disks hang. Their answers do not show that they serve
     * @param addresses takes a broker's id, and returns its address for other brokers
     * @param connections for the probes alone, which must not wait behind other requests
     * @param patienceMs the silence after which a broker counts as unreachable
     */
    public ReachWatch(
            Supplier<Collection<BrokerRegistration>> others,
            Supplier<Set<Integer>> hung,
            IntFunction<Optional<PeerAddress>> addresses,
            Answers answers,
            PeerCalls connections,
            int patienceMs) {
        this.others = others;
        this.hung = hung;
        this.addresses = addresses;
        this.answers = answers;
        this.probes = new Probes(connections, answers, delays, Math.max(1, patienceMs / 2));
        this.roundMs = Math.max(1, patienceMs / Silences.ROUNDS_UNTIL_UNREACHED);
    }

    /** The ids of the brokers that this one cannot reach, ascending. Called from any thread. */
    public List<Integer> unreached() {
        return List.copyOf(unreached.keySet());
    }

    /** Called from any thread. */
    public boolean isUnreached(int brokerId) {
        return unreached.containsKey(brokerId);
    }

    /** True if small messages pass between this broker and the other, and large ones do not. Called from any thread. */
    public boolean losesLargePackets(int brokerId) {
        return probes.losesLarge(brokerId);
    }

    /** True if an overload, and not the network, seems to keep a broker's answers away. Called from any thread. */
    public boolean isLate(int brokerId) {
        return delays.explains(brokerId);
    }

    /** Says that this broker cannot reach another, and what to do. Called from any thread. */
    public String describe(int brokerId) {
        if (isLate(brokerId)) {
            return describeOverload("broker " + brokerId);
        }
        String miss = "This broker cannot reach broker " + brokerId
                + addresses.apply(brokerId).map(address -> " at " + address).orElse(", which lacks the listener");
        return losesLargePackets(brokerId)
                ? miss + " with large messages, although small ones pass. Check the MTU of both machines, and of the"
                        + " network between them"
                : miss + ", although that broker is active. Unless it is overloaded, check the firewall between them,"
                        + " its advertised.listeners, and their certificates and logins";
    }

    private String describeOverload(String brokers) {
        return "The responses of " + brokers + " come too late. "
                + (delays.isOverloaded()
                        ? "This broker is overloaded, since its own timers are late too. Check its CPU and memory"
                        : "Connections work, so the cause is probably an overload. Check the CPU and memory on both sides");
    }

    /**
     * Ends a round now, and at intervals until the shard ends.
     *
     * @param onChange gets the news for the controller
     */
    public void check(ShardTurn turn, Consumer<Reach> onChange) {
        turn.timers().at(turn.nowMs() + roundMs, nowMs -> check(turn, onChange));
        Map<Integer, Long> active = new TreeMap<>();
        others.get().forEach(broker -> active.put(broker.id(), broker.epoch()));
        Set<Integer> stalled = new TreeSet<>();
        delays.endRound(turn.pausedMs());
        silences.endRound(active, id -> {
            Answers.Delivery delivery = answers.take(id);
            if (delivery == Answers.Delivery.STALLED) {
                stalled.add(id);
            } else if (delivery == Answers.Delivery.ENOUGH) {
                delays.delivered(id);
            }
            return delivery == Answers.Delivery.ENOUGH;
        });
        probes.retain(active.keySet());
        probe(List.copyOf(active.keySet()), stalled);
        unreached = silences.unreached();
        log(active.keySet());
        Set<Integer> answering = new TreeSet<>(roundMs <= WITNESS_ROUND_MAX_MS ? silences.answering() : Set.of());
        answering.removeAll(hung.get());
        Reach reach = new Reach(silences.missed(), answering);
        if (!reach.equals(told)) {
            told = reach;
            onChange.accept(reach);
        }
    }

    /** Probes the silent brokers, and the one whose turn it is. A stall needs a large probe to end the silence. */
    private void probe(List<Integer> active, Set<Integer> stalled) {
        long round = delays.round();
        boolean hasTurn = round % ROUNDS_OF_TURN == 0 && !active.isEmpty();
        int inTurn = hasTurn ? active.get((int) (round / ROUNDS_OF_TURN % active.size())) : -1;
        for (int id : active) {
            if (id == inTurn || silences.needsProbe(id)) {
                addresses.apply(id).ifPresent(address -> probes.send(address, id == inTurn || stalled.contains(id)));
            }
        }
    }

    private void log(Set<Integer> active) {
        warnedOf.retainAll(active);
        unexplainedRounds.keySet().retainAll(unreached.keySet());
        List<Integer> late = new ArrayList<>();
        for (int id : active) {
            if (!unreached.containsKey(id)) {
                if (warnedOf.remove(id)) {
                    LOG.info("This broker reaches broker {} again", id);
                }
            } else if (isLate(id)) {
                late.add(id);
            } else if (!warnedOf.contains(id)
                    && unexplainedRounds.merge(id, 1, Integer::sum) > ROUNDS_UNTIL_NETWORK_WARNING) {
                warnedOf.add(id);
                LOG.warn("{}", describe(id));
            }
        }
        if (!late.isEmpty() && delays.round() >= nextOverloadWarningRound) {
            nextOverloadWarningRound = delays.round() + ROUNDS_OF_OVERLOAD_WARNING;
            LOG.warn("{}", describeOverload(late.size() == 1 ? "broker " + late.getFirst() : "the brokers " + late));
        }
    }
}
