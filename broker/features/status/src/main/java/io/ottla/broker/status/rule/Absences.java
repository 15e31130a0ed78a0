package io.ottla.broker.status.rule;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why the replicas of some brokers are out of sync. */
record Absences(ClusterState state, SortedSet<Integer> brokers) {
    static Absences of(ClusterState state, Stream<Integer> brokers) {
        return new Absences(state, brokers.collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Returns a sentence for each broker, or for each rack with a fault. */
    String cause() {
        RackFaults racks = RackFaults.in(state);
        return brokers.stream()
                .map(id -> racks.of(id)
                        .map(RackFaults.Fault::effect)
                        .orElseGet(() -> "Broker " + id + " "
                                + faultOf(id).orElse("runs, and reports no fault of its own") + "."))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /** Returns empty for a broker that has no finding of its own. */
    private Optional<String> faultOf(int id) {
        if (state.hangOf(id).isPresent()) {
            return Optional.of("has a disk that hangs");
        }
        Optional<Integer> suspect = PacketLoss.in(state).suspectFor(id);
        if (suspect.isPresent()) {
            return Optional.of(
                    suspect.get() == id
                            ? "loses large packets"
                            : "cannot exchange large packets with broker " + suspect.get());
        }
        return switch (state.broker(id).map(Broker::presence).orElse(Presence.DOWN)) {
            case DOWN -> Optional.of("is down");
            case SILENT -> Optional.of("does not respond");
            case RUNNING -> Optional.ofNullable(faultOf(state.broker(id).orElseThrow()));
        };
    }

    private String faultOf(Broker running) {
        if (running.folders().stream().anyMatch(folder -> !folder.isOnline())) {
            return "has a log directory that is offline";
        }
        if (running.shows(Sign.Type.REPLICA_UNOPENED) || running.shows(Sign.Type.REPLICA_OPENS_LATER)) {
            return "cannot open a log";
        }
        if (running.shows(Sign.Type.REPLICA_OFFLINE)) {
            return "has a replica that is offline";
        }
        if (running.shows(Sign.Type.REPLICA_FULL)) {
            return "has a full disk";
        }
        if (running.shows(Sign.Type.REPLICA_SLOW)) {
            return "has a slow disk";
        }
        List<Broker> missing = state.missing(running.id());
        if (!missing.isEmpty()) {
            return missing.stream().allMatch(other -> other.findsLate(running.id()))
                    ? "responds to others too late"
                    : "is out of reach of others";
        }
        return running.shows(Sign.Type.REPLICA_REPAIRING) || running.shows(Sign.Type.REPLICA_STALE)
                ? "copies logs anew"
                : null;
    }

    /** Those of the brokers that do not run. */
    List<Integer> stopped() {
        Set<Integer> running = state.runningIds();
        return brokers.stream().filter(id -> !running.contains(id)).toList();
    }

    String remedy() {
        RackFaults racks = RackFaults.in(state);
        Absences others = of(state, brokers.stream().filter(id -> racks.of(id).isEmpty()));
        Stream<String> ofRacks = brokers.stream()
                .flatMap(id -> racks.of(id).stream())
                .map(fault -> fault.remedy())
                .distinct();
        return Stream.concat(ofRacks, others.brokers().isEmpty() ? Stream.empty() : Stream.of(others.remedyOfBrokers()))
                .collect(Collectors.joining(" "));
    }

    private String remedyOfBrokers() {
        PacketLoss loss = PacketLoss.in(state);
        List<Integer> gone =
                stopped().stream().filter(id -> !loss.isSuspect(id)).toList();
        if (!gone.isEmpty()) {
            return "Bring back " + Words.numbered("broker", gone) + ".";
        }
        List<Integer> faulty = brokers.stream()
                .filter(id -> faultOf(id).isPresent())
                .map(id -> loss.suspectFor(id).orElse(id))
                .distinct()
                .toList();
        return faulty.isEmpty()
                ? "Replicas catch up by themselves after a restart or a burst of writes. If this lasts, check the log, the throttles, the disks and the network of "
                        + Words.numbered("broker", brokers) + "."
                : "Follow the finding about " + Words.numbered("broker", faulty) + ".";
    }
}
