package io.ottla.broker.observe.status.rule;

import static io.ottla.broker.observe.status.Finding.CONNECTION;
import static io.ottla.broker.observe.status.Words.some;

import io.ottla.broker.observe.status.ClusterState;
import io.ottla.broker.observe.status.ClusterState.Broker;
import io.ottla.broker.observe.status.ClusterState.Partition;
import io.ottla.broker.observe.status.Finding;
import io.ottla.broker.observe.status.Kind;
import io.ottla.broker.observe.status.Quorum;
import io.ottla.broker.observe.status.Silence;
import io.ottla.broker.observe.status.Subject;
import io.ottla.broker.observe.status.Words;
import io.ottla.broker.observe.status.sign.Sign;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules for controllers and brokers that are away. */
final class NodeRules {
    static final String OPEN_PORT = "Open that port in the firewall, or correct its advertised.listeners.";

    /** A start without the node's settings would found another cluster, perhaps on its port. */
    private static final String START =
            "Start it with its own settings: by its service, by 'ottla start --config FILE',"
                    + " or by Enter in the terminal of 'ottla cluster'.";

    private NodeRules() {}

    static List<Finding> apply(ClusterState state) {
        List<Finding> findings = new ArrayList<>();
        PacketLoss loss = PacketLoss.in(state);
        state.quorum().ifPresent(quorum -> findings.addAll(ofQuorum(state, quorum, loss)));
        state.brokers().forEach(broker -> ofPresence(state, broker, loss).ifPresent(findings::add));
        return findings;
    }

    static Finding noController() {
        return Finding.of(Kind.NO_CONTROLLER, Subject.CLUSTER, "No controller is active: no new leader is elected")
                .because("Most controllers are down, or the broker that was asked is cut off from them. Its facts about"
                        + " brokers and partitions may be outdated.")
                .remedy("Start a majority of the controllers, and check that all nodes reach them.");
    }

    private static List<Finding> ofQuorum(ClusterState state, Quorum quorum, PacketLoss loss) {
        if (!quorum.isActive()) {
            Absences hung = Absences.of(
                    state,
                    state.brokers().stream()
                            .map(Broker::id)
                            .filter(id -> state.hangOf(id).isPresent()));
            return List.of(
                    hung.brokers().isEmpty()
                            ? noController()
                            : noController()
                                    .because("A controller works only while its disk does. " + hung.cause())
                                    .remedy(
                                            "Bring those disks back, and check that a majority of the controllers runs."));
        }
        // A node that is also a broker, and does not run, loses packets or has a disk that hangs, has a finding as
        // that.
        return quorum.away().stream()
                .filter(voter -> state.broker(voter.id()).map(Broker::isRunning).orElse(true))
                .filter(voter ->
                        !loss.isSuspect(voter.id()) && state.hangOf(voter.id()).isEmpty())
                .map(NodeRules::away)
                .toList();
    }

    private static Finding away(Quorum.Voter voter) {
        if (voter.lostDirectory().isPresent()) {
            return withoutVote(voter.id(), voter.lostDirectory().get());
        }
        Finding away = Finding.of(
                Kind.CONTROLLER_AWAY, Subject.ofNode(voter.id()), "Controller " + voter.id() + " does not keep up");
        return voter.state() == Quorum.State.SILENT
                ? away.because("It does not fetch the metadata log: it is stopped, or cut off from the active one.")
                        .remedy("Start it, or check its log and the firewall of the controllers' port.")
                : away.because("It fetches the metadata log, but is behind.")
                        .remedy("Wait until it has caught up. If this lasts, check its disk.");
    }

    private static Finding withoutVote(int id, Uuid lostDirectory) {
        return Finding.of(Kind.CONTROLLER_AWAY, Subject.ofNode(id), "Controller " + id + " runs, but has no vote")
                .because("It was formatted anew, and the list of voters has the id of its former folder.")
                .remedy(
                        "Remove that entry by the command below. Then run 'ottla kafka-metadata-quorum"
                                + " --bootstrap-server HOST:PORT --command-config FILE add-controller' on node " + id
                                + ", with the file of its settings:",
                        "kafka-metadata-quorum",
                        CONNECTION,
                        "remove-controller",
                        "--controller-id=" + id,
                        "--controller-directory-id=" + lostDirectory);
    }

    /** One finding at most, since a disk that hangs or a closed port also makes a broker look silent or down. */
    private static Optional<Finding> ofPresence(ClusterState state, Broker broker, PacketLoss loss) {
        return state.hangOf(broker.id())
                .map(words -> hangs(broker, words))
                .or(() -> loss.about(broker.id()))
                .or(() -> AddressRules.apply(state, broker))
                .or(() -> switch (broker.presence()) {
                    case RUNNING -> unreached(state, broker, loss);
                    case DOWN -> Optional.of(down(state, broker));
                    case SILENT -> Optional.of(silent(state, broker));
                });
    }

    private static Finding hangs(Broker broker, String words) {
        return Finding.of(Kind.DISK_HANGS, Subject.ofNode(broker.id()), "A disk of broker " + broker.id() + " hangs")
                .because(SignRules.said(words))
                .remedy("Check the device and the kernel's log, and replace a dead disk. The broker returns by itself"
                        + " once the disk answers.");
    }

    /** The fault is that of the broker that several others miss. If only one misses it, that one is named. */
    private static Optional<Finding> unreached(ClusterState state, Broker broker, PacketLoss loss) {
        List<Broker> others = state.missing(broker.id()).stream()
                .filter(other -> !loss.isBetween(other.id(), broker.id()))
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        Broker first = others.getFirst();
        return Optional.of(Finding.of(
                        Kind.BROKER_UNREACHED,
                        Subject.ofNode(others.size() == 1 ? first.id() : broker.id()),
                        "Broker " + broker.id() + " is out of reach of " + numbered(others))
                .because("Broker " + first.id() + " says: "
                        + first.signAbout(broker.id(), Sign.Type.UNREACHED)
                                .orElseThrow()
                                .detail() + ".")
                .remedy("Connect to that address from the machine of broker " + first.id()
                        + ", and remove the obstacle."));
    }

    static String numbered(List<Broker> brokers) {
        return Words.numbered("broker", brokers.stream().map(Broker::id).toList());
    }

    static String at(Broker broker) {
        return broker.silence()
                .map(silence -> " At " + broker.address() + ", " + silence.text() + ".")
                .orElse("");
    }

    /** Advises a start only where the process may have ended. */
    private static String bringBack(Broker broker) {
        if (broker.silence().filter(one -> one.answersAt().isEmpty()).isEmpty()) {
            return broker.address().isEmpty() ? START : "It runs. Check its log, and that it reaches the controllers.";
        }
        return switch (broker.silence().get().type()) {
            case NO_PROCESS -> START;
            case TIMEOUT ->
                "It is frozen or cut off, or still starts. Check its machine, its network and its log, and restart"
                        + " it if it hangs.";
            case STRANGER -> "Stop the broker that has taken its address. " + START;
            case OTHER -> START + " If it runs, read its log.";
        };
    }

    private static Finding down(ClusterState state, Broker broker) {
        Finding down = Finding.of(Kind.BROKER_DOWN, Subject.ofNode(broker.id()), "Broker " + broker.id() + " is down")
                .because("The controller has fenced it." + at(broker));
        String start = bringBack(broker);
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
        Finding silent =
                Finding.of(Kind.BROKER_SILENT, Subject.ofNode(broker.id()), "No answer from broker " + broker.id());
        List<Broker> others = state.missing(broker.id());
        boolean hasNoProcess = broker.silence()
                .filter(one -> one.type() == Silence.Type.NO_PROCESS)
                .isPresent();
        // Only an active controller fences a broker whose heartbeats have ended.
        if (!others.isEmpty()
                && !hasNoProcess
                && state.quorum().map(Quorum::isActive).orElse(true)) {
            return silent.because("Its heartbeats arrive, but its port is also out of reach of " + numbered(others)
                            + "." + at(broker))
                    .remedy(OPEN_PORT);
        }
        long led = state.partitions().filter(one -> one.leader() == broker.id()).count();
        return silent.because("It counts as active, and leads " + some(led, "partition") + "." + at(broker))
                .remedy(
                        hasNoProcess
                                ? START + " If it runs, check the firewall and its advertised.listeners."
                                : "Check that it runs, its disks, the firewall, and its advertised.listeners.");
    }
}
