package io.ottla.broker.status.rule;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.Silence;
import io.ottla.broker.status.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The racks that are down or cut off, and the broken links between racks. Each has one finding in place of those of its
 * brokers. That finding has the same kind, so a script that watches for {@code broker-down} also sees the loss of a rack.
 * A rack of one broker needs none.
 */
final class RackFaults {
    private final ClusterState state;
    private final SortedMap<String, List<Broker>> racks;
    private final List<Fault> faults = new ArrayList<>();

    /**
     * @param brokers those whose absence or lag the fault explains
     * @param isLink true if it lies between these brokers, and not between them and all others
     */
    record Fault(Finding finding, Set<Integer> brokers, boolean isLink) {
        /** The cause for the findings about partitions. */
        String effect() {
            return finding.sentence() + ".";
        }

        /** The remedy for the findings about partitions. */
        String remedy() {
            return isLink
                    ? "Repair that link."
                    : "Bring back rack " + finding.subject().rack() + ".";
        }
    }

    private RackFaults(ClusterState state) {
        this.state = state;
        this.racks = state.racks();
    }

    static RackFaults in(ClusterState state) {
        RackFaults found = new RackFaults(state);
        if (found.racks.size() > 1) {
            found.seenFromInside().ifPresentOrElse(found.faults::add, found::findAbsent);
            found.findSplit();
        }
        return found;
    }

    List<Fault> faults() {
        return faults;
    }

    Optional<Fault> of(int brokerId) {
        return faults.stream()
                .filter(fault -> fault.brokers().contains(brokerId))
                .findFirst();
    }

    /** True if a fault explains why one of these brokers does not reach the other. */
    boolean isBetween(Broker one, Broker other) {
        return !one.rack().equals(other.rack())
                && faults.stream().anyMatch(fault -> {
                    boolean hasOne = fault.brokers().contains(one.id());
                    boolean hasOther = fault.brokers().contains(other.id());
                    return fault.isLink() ? hasOne && hasOther : hasOne || hasOther;
                });
    }

    /** Without a controller, and with only one rack in reach, that rack is the likelier to be cut off. */
    private Optional<Fault> seenFromInside() {
        List<String> inReach = racksThatRun();
        List<Broker> silent = state.brokers().stream()
                .filter(broker -> broker.presence() == Presence.SILENT)
                .toList();
        Set<String> silentRacks =
                silent.stream().flatMap(broker -> broker.rack().stream()).collect(Collectors.toSet());
        if (state.quorum().map(Quorum::isActive).orElse(true)
                || inReach.size() != 1
                || silentRacks.contains(inReach.getFirst())
                || silentRacks.size() < 2
                || silent.stream().anyMatch(broker -> has(broker, Silence.Type.NO_PROCESS) || hasOwnCause(broker))) {
            return Optional.empty();
        }
        String rack = inReach.getFirst();
        Finding finding = cutOff(Kind.BROKER_SILENT, rack)
                .because("Only its brokers respond here, and they reach no controller. The other racks may be well.")
                .remedy(checkNetwork(rack) + " To see the other racks, run 'ottla status' in one of them.");
        return Optional.of(fault(finding, silent));
    }

    private void findAbsent() {
        racks.forEach((rack, members) -> {
            if (members.size() > 1 && members.stream().noneMatch(one -> one.isRunning() || hasOwnCause(one))) {
                faults.add(fault(absent(rack, members), members));
            }
        });
    }

    private boolean hasOwnCause(Broker broker) {
        return state.hangOf(broker.id()).isPresent()
                || broker.shows(Sign.Type.LARGE_PACKETS_LOST)
                || AddressRules.apply(state, broker).isPresent();
    }

    private Finding absent(String rack, List<Broker> members) {
        boolean isFenced = members.stream().anyMatch(one -> one.presence() == Presence.DOWN);
        Kind kind = isFenced ? Kind.BROKER_DOWN : Kind.BROKER_SILENT;
        String brokers = NodeRules.numbered(members);
        if (members.stream().allMatch(one -> one.silence().isEmpty())) {
            return cutOff(kind, rack)
                    .because("The controller has fenced " + brokers + ", which still run.")
                    .remedy(checkNetwork(rack) + " If the brokers have just started, wait.");
        }
        Broker first = members.stream()
                .filter(one -> one.silence().isPresent())
                .findFirst()
                .orElseThrow();
        String cause = (isFenced ? "The controller has fenced " : "No response comes from ") + brokers + "."
                + NodeRules.at(first);
        return members.stream().anyMatch(one -> has(one, Silence.Type.NO_PROCESS))
                ? about(kind, rack, "is down").because(cause).remedy("Start each broker " + NodeRules.OWN_SETTINGS)
                : about(kind, rack, "is down or cut off")
                        .because(cause)
                        .remedy("Check the machines of rack " + rack + ", their network and its firewall. Brokers that"
                                + " still run return by themselves.");
    }

    /** A rack that is split from all others is cut off. Of two racks, neither is more at fault. */
    private void findSplit() {
        List<String> running = racksThatRun();
        Map<Integer, Set<Integer>> broken = brokenLinks();
        List<String> others = new ArrayList<>();
        for (String rack : broken.isEmpty() ? List.<String>of() : running) {
            if (running.size() > 2
                    && runningIn(rack).size() > 1
                    && running.stream().allMatch(other -> other.equals(rack) || isSplit(rack, other, broken))) {
                String other = running.get(running.getFirst().equals(rack) ? 1 : 0);
                Finding finding = cutOff(Kind.BROKER_UNREACHED, rack)
                        .because(wordsAbout(rack, other))
                        .remedy(checkNetwork(rack));
                faults.add(fault(finding, runningIn(rack)));
            } else if (runningIn(rack).size() > 1) {
                others.stream().filter(other -> isSplit(other, rack, broken)).forEach(other -> addLink(other, rack));
                others.add(rack);
            }
        }
    }

    private void addLink(String one, String other) {
        String name = "racks " + one + " and " + other;
        String sentence = "The link between " + name + " is broken";
        Finding finding = Finding.of(Kind.BROKER_UNREACHED, subject(one), sentence)
                .because(wordsAbout(one, other))
                .remedy("Repair the network between " + name + ". No restart is needed.");
        Set<Integer> ids = ids(Stream.of(one, other).flatMap(rack -> runningIn(rack).stream()));
        faults.add(new Fault(finding, ids, true));
    }

    /** For each broker, those that it misses or that miss it. An overload breaks no link. */
    private Map<Integer, Set<Integer>> brokenLinks() {
        Map<Integer, Set<Integer>> broken = new HashMap<>();
        for (Broker broker : state.brokers()) {
            for (Sign sign : broker.isRunning() ? broker.signs() : List.<Sign>of()) {
                int other = (int) sign.amount();
                if (sign.type() == Sign.Type.UNREACHED && !broker.findsLate(other)) {
                    broken.computeIfAbsent(broker.id(), any -> new HashSet<>()).add(other);
                    broken.computeIfAbsent(other, any -> new HashSet<>()).add(broker.id());
                }
            }
        }
        return broken;
    }

    /** True if each broker of both racks has lost its links to most brokers of the other one. */
    private boolean isSplit(String one, String other, Map<Integer, Set<Integer>> broken) {
        return missesMost(runningIn(one), runningIn(other), broken)
                && missesMost(runningIn(other), runningIn(one), broken);
    }

    private static boolean missesMost(List<Broker> own, List<Broker> others, Map<Integer, Set<Integer>> broken) {
        return own.stream()
                .map(broker -> broken.getOrDefault(broker.id(), Set.of()))
                .allMatch(missed -> 2
                                * others.stream()
                                        .filter(other -> missed.contains(other.id()))
                                        .count()
                        > others.size());
    }

    /** Quotes one broker of two racks that are split. */
    private String wordsAbout(String one, String other) {
        return Stream.concat(complaints(one, other), complaints(/* rack= */ other, /* missed= */ one))
                .findFirst()
                .orElseThrow();
    }

    private Stream<String> complaints(String rack, String missed) {
        return runningIn(rack).stream()
                .flatMap(witness -> runningIn(missed).stream()
                        .flatMap(other -> witness.signAbout(other.id(), Sign.Type.UNREACHED).stream())
                        .map(sign -> "Most links between the racks fail. For example, broker " + witness.id()
                                + " says: " + sign.detail() + "."));
    }

    private List<String> racksThatRun() {
        return racks.keySet().stream()
                .filter(rack -> !runningIn(rack).isEmpty())
                .toList();
    }

    private List<Broker> runningIn(String rack) {
        return racks.get(rack).stream().filter(Broker::isRunning).toList();
    }

    private static boolean has(Broker broker, Silence.Type type) {
        return broker.silence().filter(silence -> silence.type() == type).isPresent();
    }

    private static String checkNetwork(String rack) {
        return "Repair the network between rack " + rack + " and the others. No restart is needed.";
    }

    private Finding cutOff(Kind kind, String rack) {
        return about(kind, rack, "is cut off from the other racks");
    }

    private Finding about(Kind kind, String rack, String rest) {
        return Finding.of(kind, subject(rack), "Rack " + rack + " " + rest);
    }

    private Subject subject(String rack) {
        return Subject.ofRack(rack, racks.get(rack).getFirst().id());
    }

    private static Fault fault(Finding finding, List<Broker> explained) {
        return new Fault(finding, ids(explained.stream()), false);
    }

    private static Set<Integer> ids(Stream<Broker> brokers) {
        return brokers.map(Broker::id).collect(Collectors.toCollection(TreeSet::new));
    }
}
