package io.ottla.broker.status.rule;

import static io.ottla.broker.status.Finding.CONNECTION;
import static io.ottla.broker.text.Words.some;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.Silence;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules for controllers and brokers that are away. */
final class NodeRules {
    static final String OPEN_PORT = "Open that port in the firewall, or correct its advertised.listeners.";

    /** A start without the node's settings would found another cluster, perhaps on its port. */
    static final String OWN_SETTINGS = "with its own settings: by its service, by 'ottla start --config FILE',"
            + " or by Enter in the terminal of 'ottla cluster'.";

    private static final String START = "Start it " + OWN_SETTINGS;

    private final ClusterState state;
    private final PacketLoss loss;
    private final RackFaults racks;
    /** The partitions of each broker that does not run. */
    private final Map<Integer, List<Partition>> held = new HashMap<>();

    private NodeRules(ClusterState state) {
        this.state = state;
        this.loss = PacketLoss.in(state);
        this.racks = RackFaults.in(state);
        state.brokers().stream().filter(one -> !one.isRunning()).forEach(one -> held.put(one.id(), new ArrayList<>()));
        if (!held.isEmpty()) {
            state.partitions()
                    .forEach(partition -> partition.replicas().stream()
                            .filter(held::containsKey)
                            .forEach(id -> held.get(id).add(partition)));
        }
    }

    static List<Finding> apply(ClusterState state) {
        NodeRules rules = new NodeRules(state);
        List<Finding> findings = new ArrayList<>();
        state.quorum().ifPresent(quorum -> findings.addAll(rules.ofQuorum(quorum)));
        rules.racks.faults().forEach(fault -> findings.add(rules.ofRack(fault)));
        state.brokers().forEach(broker -> rules.ofPresence(broker).ifPresent(findings::add));
        return findings;
    }

    static Finding noController() {
        return Finding.of(Kind.NO_CONTROLLER, Subject.CLUSTER, "No controller is active: no new leader is elected")
                .because("Most controllers are down, or the broker that was asked is cut off from them. Its facts about"
                        + " brokers and partitions may be outdated.")
                .remedy("Start a majority of the controllers, and check that all nodes reach them.");
    }

    private List<Finding> ofQuorum(Quorum quorum) {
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
        // A node that is also a broker, and does not run, loses packets, has a disk that hangs or lies in a rack
        // with a fault, has a finding as that.
        return quorum.away().stream()
                .filter(voter -> state.broker(voter.id()).map(Broker::isRunning).orElse(true))
                .filter(voter ->
                        !loss.isSuspect(voter.id()) && state.hangOf(voter.id()).isEmpty())
                .filter(voter -> racks.of(voter.id()).isEmpty())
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
                .because("It was formatted anew, and the list of voters has the id of its former log directory.")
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
    private Optional<Finding> ofPresence(Broker broker) {
        boolean isExplained = racks.of(broker.id()).isPresent();
        if (isExplained && !broker.isRunning()) {
            return Optional.empty();
        }
        return state.hangOf(broker.id())
                .map(words -> hangs(broker, words))
                .or(() -> loss.about(broker.id()).filter(any -> !isExplained))
                .or(() -> AddressRules.apply(state, broker))
                .or(() -> switch (broker.presence()) {
                    case RUNNING -> unreached(broker);
                    case DOWN -> Optional.of(down(broker));
                    case SILENT -> Optional.of(silent(broker));
                });
    }

    private static Finding hangs(Broker broker, String words) {
        return Finding.of(Kind.DISK_HANGS, Subject.ofNode(broker.id()), "A disk of broker " + broker.id() + " hangs")
                .because(SignRules.said(words))
                .remedy("Check the device and the kernel's log, and replace a dead disk. The broker returns by itself"
                        + " once the disk responds.");
    }

    /** The fault is that of the broker that several others miss. If only one misses it, that one is named. */
    private Optional<Finding> unreached(Broker broker) {
        List<Broker> others = state.missing(broker.id()).stream()
                .filter(other -> !loss.isBetween(other.id(), broker.id()) && !racks.isBetween(other, broker))
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        Broker first = others.stream()
                .filter(other -> !other.findsLate(broker.id()))
                .findFirst()
                .orElse(others.getFirst());
        boolean isLate = first.findsLate(broker.id());
        return Optional.of(Finding.of(
                        Kind.BROKER_UNREACHED,
                        Subject.ofNode(others.size() == 1 ? first.id() : broker.id()),
                        "Broker " + broker.id() + (isLate ? " responds too late for " : " is out of reach of ")
                                + numbered(others))
                .because("Broker " + first.id() + " says: "
                        + first.signAbout(broker.id(), Sign.Type.UNREACHED)
                                .orElseThrow()
                                .detail() + ".")
                .remedy(
                        isLate
                                ? "Give these brokers more CPU time or memory, or less work."
                                : "Connect to that address from the machine of broker " + first.id()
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

    private Finding down(Broker broker) {
        String rack = broker.rack()
                .filter(name ->
                        state.racks().size() > 1 && state.racks().get(name).size() == 1)
                .map(name -> " It is the only broker of rack " + name + ".")
                .orElse("");
        Finding down = Finding.of(Kind.BROKER_DOWN, Subject.ofNode(broker.id()), "Broker " + broker.id() + " is down")
                .because("The controller has fenced it." + at(broker) + rack)
                .remedy(bringBack(broker));
        return orRemove(down, List.of(broker.id()), Integer.toString(broker.id()));
    }

    private Finding ofRack(RackFaults.Fault fault) {
        Finding finding = fault.finding();
        return finding.kind() == Kind.BROKER_DOWN
                ? orRemove(
                        finding,
                        List.copyOf(fault.brokers()),
                        "--rack=" + finding.subject().rack(),
                        "--fewer-racks")
                : finding;
    }

    /**
     * Adds the way to do without brokers that are down, if there is one.
     *
     * @param drained the arguments that name them to {@code ottla drain}
     */
    private Finding orRemove(Finding down, List<Integer> ids, String... drained) {
        if (!state.seesAllTopics()) {
            return down;
        }
        String goneForGood = down.remedy() + " Only if " + (ids.size() == 1 ? "it" : "the rack") + " is gone for good, "
                + replaceVoters(ids);
        List<Partition> own = ids.stream().flatMap(id -> held.get(id).stream()).toList();
        if (own.isEmpty()) {
            return down.remedy(
                    goneForGood + (ids.size() == 1 ? "remove it:" : "remove each of its brokers:"),
                    "kafka-cluster",
                    "unregister",
                    CONNECTION,
                    "--id",
                    ids.getFirst().toString());
        }
        int running = state.runningIds().size();
        List<String> command = new ArrayList<>(List.of("drain"));
        command.addAll(List.of(drained));
        // A broker that is gone cannot be asked for its saved records, and the drain would fail for that.
        command.addAll(List.of("--apply", "--force", CONNECTION));
        return own.stream().allMatch(one -> one.hasLeader() && one.replicas().size() <= running)
                ? down.remedy(goneForGood + "move its replicas to the others:", command.toArray(String[]::new))
                : down;
    }

    /** The first step after the loss of nodes that are controllers too. Empty for other nodes. */
    private String replaceVoters(List<Integer> ids) {
        List<Integer> voters = state.quorum().stream()
                .flatMap(quorum -> quorum.voters().stream())
                .map(Quorum.Voter::id)
                .filter(ids::contains)
                .toList();
        return voters.isEmpty()
                ? ""
                : "replace " + Words.numbered("controller", voters)
                        + " (docs/cluster.md#add-or-remove-a-controller), and ";
    }

    private Finding silent(Broker broker) {
        Finding silent =
                Finding.of(Kind.BROKER_SILENT, Subject.ofNode(broker.id()), "No response from broker " + broker.id());
        List<Broker> others = state.missing(broker.id()).stream()
                .filter(other -> !other.findsLate(broker.id()))
                .toList();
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
        long led = held.get(broker.id()).stream()
                .filter(one -> one.leader() == broker.id())
                .count();
        return silent.because("It counts as active, and leads " + some(led, "partition") + "." + at(broker))
                .remedy(
                        hasNoProcess
                                ? START + " If it runs, check the firewall and its advertised.listeners."
                                : "Check that it runs, its disks, the firewall, and its advertised.listeners.");
    }
}
