package io.ottla.broker.status.rule;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The links between brokers that drop large packets. Both ends of such a link complain. The fault is at the end that has
 * more of them.
 *
 * @param partners for each broker with such links, the brokers at their other ends
 * @param witnesses the brokers that complain
 */
record PacketLoss(Map<Integer, SortedSet<Integer>> partners, Set<Integer> witnesses) {
    static PacketLoss in(ClusterState state) {
        Map<Integer, SortedSet<Integer>> partners = new TreeMap<>();
        Set<Integer> witnesses = new TreeSet<>();
        for (Broker broker : state.brokers()) {
            for (Sign sign : broker.signs()) {
                if (sign.type() == Sign.Type.LARGE_PACKETS_LOST) {
                    int other = (int) sign.amount();
                    witnesses.add(broker.id());
                    partners.computeIfAbsent(broker.id(), any -> new TreeSet<>())
                            .add(other);
                    partners.computeIfAbsent(other, any -> new TreeSet<>()).add(broker.id());
                }
            }
        }
        return new PacketLoss(partners, witnesses);
    }

    private SortedSet<Integer> partnersOf(int id) {
        return partners.getOrDefault(id, new TreeSet<>());
    }

    boolean isBetween(int one, int other) {
        return partnersOf(one).contains(other);
    }

    /** The broker whose finding explains the links of this one. Of two equal ends, it is the first that complains. */
    Optional<Integer> suspectFor(int id) {
        if (!partners.containsKey(id)) {
            return Optional.empty();
        }
        return Stream.concat(Stream.of(id), partnersOf(id).stream())
                .max(Comparator.comparingInt((Integer end) -> partnersOf(end).size())
                        .thenComparing(witnesses::contains)
                        .thenComparing(Comparator.reverseOrder()));
    }

    boolean isSuspect(int id) {
        return suspectFor(id).equals(Optional.of(id));
    }

    /** Returns empty unless this broker is a suspect. */
    Optional<Finding> about(int id) {
        if (!isSuspect(id)) {
            return Optional.empty();
        }
        String others = Words.numbered("broker", partnersOf(id));
        boolean isAlone = partnersOf(id).stream()
                .allMatch(other -> partnersOf(other).size() < partnersOf(id).size());
        String sentence = isAlone
                ? "The network of broker " + id + " drops large packets"
                : "The network between broker " + id + " and " + others + " drops large packets";
        return Optional.of(Finding.of(Kind.BROKER_UNREACHED, Subject.ofNode(id), sentence)
                .because("Small messages pass between it and " + others
                        + ", and large ones do not, as with a wrong MTU.")
                .remedy("Correct the MTU of " + (isAlone ? "its machine" : "their machines")
                        + ", or the firewall or tunnel that drops the packets. No restart is needed."));
    }
}
