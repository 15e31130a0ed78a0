package io.ottla.broker.observe.status.rule;

import io.ottla.broker.observe.status.ClusterState;
import io.ottla.broker.observe.status.ClusterState.Broker;
import io.ottla.broker.observe.status.Words;
import io.ottla.broker.observe.status.sign.Sign;
import java.util.List;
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

    /** Returns a sentence for each broker. */
    String cause() {
        return brokers.stream()
                .map(id -> "Broker " + id + " "
                        + state.broker(id).map(Absences::reason).orElse("is down") + ".")
                .collect(Collectors.joining(" "));
    }

    private static String reason(Broker broker) {
        return switch (broker.presence()) {
            case DOWN -> "is down";
            case SILENT -> "does not answer";
            case RUNNING -> faultOf(broker);
        };
    }

    private static String faultOf(Broker broker) {
        if (broker.folders().stream().anyMatch(folder -> !folder.isOnline())) {
            return "has a data folder that is offline";
        }
        if (broker.shows(Sign.Type.REPLICA_FULL)) {
            return "has a full disk";
        }
        if (broker.shows(Sign.Type.REPLICA_SLOW)) {
            return "has a slow disk";
        }
        return broker.shows(Sign.Type.REPLICA_REPAIRING) || broker.shows(Sign.Type.REPLICA_STALE)
                ? "copies logs anew"
                : "runs, but has not caught up";
    }

    /** Those of the brokers that do not run. */
    List<Integer> stopped() {
        Set<Integer> running = state.runningIds();
        return brokers.stream().filter(id -> !running.contains(id)).toList();
    }

    String remedy() {
        return stopped().isEmpty()
                ? "Wait until the replicas are in sync. If this lasts, check the log, the disks and the network of "
                        + Words.numbered("broker", brokers) + "."
                : "Bring back " + Words.numbered("broker", stopped()) + ".";
    }
}
