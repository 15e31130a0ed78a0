package io.ottla.broker.observe.status.rule;

import static io.ottla.broker.observe.status.Finding.CONNECTION;
import static io.ottla.broker.observe.status.Words.some;

import io.ottla.broker.observe.status.ClusterState;
import io.ottla.broker.observe.status.ClusterState.Broker;
import io.ottla.broker.observe.status.ClusterState.Folder;
import io.ottla.broker.observe.status.ClusterState.Partition;
import io.ottla.broker.observe.status.Finding;
import io.ottla.broker.observe.status.Kind;
import io.ottla.broker.observe.status.Quorum;
import io.ottla.broker.observe.status.Subject;
import io.ottla.broker.observe.status.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The rules for controllers, brokers and their data folders. */
final class NodeRules {
    private static final int FREE_PERCENT_MIN = 10;

    // As in the alert for a volume that fills. With more room, retention usually sets in first.
    private static final int FORECAST_FREE_PERCENT = 40;
    private static final Duration FORECAST_NOTICE = Duration.ofDays(1);

    private NodeRules() {}

    static List<Finding> apply(ClusterState state) {
        List<Finding> findings = new ArrayList<>();
        state.quorum().ifPresent(quorum -> findings.addAll(ofQuorum(state, quorum)));
        for (Broker broker : state.brokers()) {
            ofPresence(state, broker).ifPresent(findings::add);
            broker.folders().forEach(folder -> ofFolder(broker, folder).ifPresent(findings::add));
        }
        return findings;
    }

    static Finding noController() {
        return Finding.of(Kind.NO_CONTROLLER, Subject.CLUSTER, "No controller is active: no new leader is elected")
                .because("Most controllers are down, or the broker that was asked is cut off from them. Its facts about"
                        + " brokers and partitions may be outdated.")
                .remedy("Start a majority of the controllers, and check that all nodes reach them.");
    }

    private static List<Finding> ofQuorum(ClusterState state, Quorum quorum) {
        if (!quorum.isActive()) {
            return List.of(noController());
        }
        // A node that is also a broker, and does not run, has a finding as that.
        return quorum.away().stream()
                .filter(voter -> state.broker(voter.id()).map(Broker::isRunning).orElse(true))
                .map(NodeRules::away)
                .toList();
    }

    private static Finding away(Quorum.Voter voter) {
        Finding away = Finding.of(
                Kind.CONTROLLER_AWAY, Subject.ofNode(voter.id()), "Controller " + voter.id() + " does not keep up");
        return voter.state() == Quorum.State.SILENT
                ? away.because("It does not fetch the metadata log: it is stopped, or cut off from the active one.")
                        .remedy("Start it, or check its log and the firewall of the controllers' port.")
                : away.because("It fetches the metadata log, but is behind.")
                        .remedy("Wait until it has caught up. If this lasts, check its disk.");
    }

    private static Optional<Finding> ofPresence(ClusterState state, Broker broker) {
        return switch (broker.presence()) {
            case RUNNING -> Optional.empty();
            case DOWN -> Optional.of(down(state, broker));
            case SILENT -> Optional.of(silent(state, broker));
        };
    }

    private static Finding down(ClusterState state, Broker broker) {
        Finding down = Finding.of(Kind.BROKER_DOWN, Subject.ofNode(broker.id()), "Broker " + broker.id() + " is down")
                .because(
                        broker.problem().isEmpty()
                                ? "The controller has fenced it. It is stopped, starts, or is cut off from the controllers."
                                : "The controller has fenced it. At " + broker.address() + ", " + broker.problem()
                                        + ".");
        String start = "Start it, by its service or by 'ottla start'. If it runs, read its log.";
        List<Partition> own = state.partitions()
                .filter(partition -> partition.replicas().contains(broker.id()))
                .toList();
        if (!state.seesAllTopics()) {
            return down.remedy(start);
        }
        if (own.isEmpty()) {
            return down.remedy(
                    start + " Only if it is gone for good, remove it:",
                    "kafka-cluster",
                    "unregister",
                    CONNECTION,
                    "--id",
                    Integer.toString(broker.id()));
        }
        int running = state.runningIds().size();
        return own.stream().allMatch(one -> one.hasLeader() && one.replicas().size() <= running)
                ? down.remedy(
                        start + " Only if it is gone for good, move its replicas to the others:",
                        "drain",
                        Integer.toString(broker.id()),
                        "--apply",
                        CONNECTION)
                : down.remedy(start);
    }

    private static Finding silent(ClusterState state, Broker broker) {
        long led = state.partitions().filter(one -> one.leader() == broker.id()).count();
        return Finding.of(Kind.BROKER_SILENT, Subject.ofNode(broker.id()), "No answer from broker " + broker.id())
                .because("It counts as active, and leads " + some(led, "partition") + ". At " + broker.address() + ", "
                        + broker.problem() + ".")
                .remedy("Check that it runs, its disks, the firewall, and its advertised.listeners.");
    }

    private static Optional<Finding> ofFolder(Broker broker, Folder folder) {
        Subject subject = Subject.ofNode(broker.id());
        String place = folder.path() + " on broker " + broker.id();
        if (!folder.isOnline()) {
            return Optional.of(Finding.of(Kind.FOLDER_OFFLINE, subject, "The data folder " + place + " is offline")
                    .because("A read or write has failed there. The broker's log names the file.")
                    .remedy("Repair or replace the disk, and restart the broker."));
        }
        OptionalLong fullInMs = broker.fullInMs(folder);
        boolean isFullSoon = fullInMs.orElse(Long.MAX_VALUE) < FORECAST_NOTICE.toMillis();
        if (!folder.hasSize() || folder.freePercent() >= (isFullSoon ? FORECAST_FREE_PERCENT : FREE_PERCENT_MIN)) {
            return Optional.empty();
        }
        String sentence = "The disk of " + place + " has " + folder.freePercent() + " % left"
                + (fullInMs.isEmpty() ? "" : ", and is full in about " + Words.span(fullInMs.getAsLong()));
        return Optional.of(Finding.of(Kind.DISK_FILLS, subject, sentence)
                .because("Topics or other files fill its volume."
                        + (folder.largestTopic().isEmpty()
                                ? ""
                                : " The largest topic there is " + folder.largestTopic() + "."))
                .remedy(SignRules.MAKE_ROOM));
    }
}
