package io.ottla.broker.status.rule;

import io.ottla.broker.api.sign.CrossingReadsSign;
import io.ottla.broker.data.zone.CrossingReads.Cause;
import io.ottla.broker.data.zone.CrossingReads.Sum;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import io.ottla.controller.configdef.RackRanges;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules for brokers without a rack, and for consumers that could read in their own zones. */
final class ZoneRules {
    /** Less is not worth a note: this is about 2 GB a day. */
    private static final long NOTED_BYTES = 10 << 20;

    private ZoneRules() {}

    static List<Finding> apply(ClusterState state) {
        List<Finding> findings = new ArrayList<>();
        int racks = state.racks().size();
        if (racks > 0) {
            withoutRack(state).ifPresent(findings::add);
        }
        if (racks > 1) {
            Map<Cause, Sum> byCause = new EnumMap<>(Cause.class);
            state.brokers().stream()
                    .flatMap(broker -> broker.signs().stream())
                    .flatMap(sign -> CrossingReadsSign.in(sign).stream())
                    .forEach(sum -> byCause.merge(sum.cause(), sum, ZoneRules::plus));
            byCause.values().stream()
                    .filter(sum -> sum.bytes() >= NOTED_BYTES)
                    .forEach(sum -> findings.add(advice(sum, state)));
        }
        return findings;
    }

    private static Optional<Finding> withoutRack(ClusterState state) {
        List<Integer> ids = state.brokers().stream()
                .filter(broker -> broker.isRunning() && broker.rack().orElse("").isEmpty())
                .map(Broker::id)
                .toList();
        if (ids.isEmpty() || state.racks().keySet().stream().allMatch(String::isEmpty)) {
            return Optional.empty();
        }
        return Optional.of(Finding.of(
                        Kind.RACK_MISSING,
                        Subject.ofNode(ids.getFirst()),
                        "No rack is set for " + Words.numbered("broker", ids))
                .because("Other brokers have racks. Without one, a broker's zone is unknown to the placement of"
                        + " replicas, and to consumers.")
                .remedy("Set broker.rack, and restart the broker. On Kubernetes, check the zone's label of the pod."));
    }

    private static Sum plus(Sum first, Sum other) {
        return new Sum(first.cause(), first.bytes() + other.bytes(), first.address(), first.rack());
    }

    private static Finding advice(Sum sum, ClusterState state) {
        String source = sum.rack().isEmpty() ? "without regard to zones" : "from other zones";
        Finding finding = Finding.of(
                Kind.READS_CROSS_ZONES,
                Subject.CLUSTER,
                "Consumers have read " + Words.size(sum.bytes()) + " " + source + " within ten minutes");
        String example = "One of them is " + sum.address()
                + (sum.rack().isEmpty() ? "" : " in rack " + Words.name(sum.rack())) + ". ";
        if (sum.cause() != Cause.NO_RANGES
                && !sum.rack().isEmpty()
                && !state.racks().containsKey(sum.rack())) {
            return finding.because(example + "No broker is in that rack.")
                    .remedy("Spell the rack as in broker.rack, both in client.rack and in " + RackRanges.KEY
                            + ". Or run those consumers in a zone that has brokers.");
        }
        return switch (sum.cause()) {
            case NO_RANGES ->
                finding.because(example + "They read from the leaders, although their own zones may have replicas.")
                        .remedy("Give each zone's addresses its rack. For example, set " + RackRanges.KEY + "=["
                                + examples(state) + "] for all brokers by 'ottla configs'. No restart is needed.");
            case OUTSIDE_RANGES ->
                finding.because(example + "No range contains that address.")
                        .remedy("Add its range to " + RackRanges.KEY
                                + ". Behind a proxy or NAT, set client.rack in the consumers.");
            case OLD_CLIENT ->
                finding.because(example + "Their clients are not known to leave a follower that fails.")
                        .remedy(
                                "Update their libraries to Java's 3.4 or librdkafka 2.6.1, or later. Other libraries need"
                                        + " client.rack, and replica.selector.class in the brokers. The manual lists their risks.");
            case NOT_REDIRECTED ->
                finding.because(example
                                + "Their zones lack an in-sync replica, or they ignore or cannot reach that replica.")
                        .remedy(
                                "Give their topics a replica in each zone, by 'ottla balance --replicas'. Let them reach"
                                        + " all brokers.");
        };
    }

    private static String examples(ClusterState state) {
        List<String> racks = List.copyOf(state.racks().keySet());
        return "10.1.0.0/16:" + Words.name(racks.get(0)) + ",10.2.0.0/16:" + Words.name(racks.get(1));
    }
}
