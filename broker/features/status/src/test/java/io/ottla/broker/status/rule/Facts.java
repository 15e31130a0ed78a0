package io.ottla.broker.status.rule;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.refusal.Tally;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Folder;
import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.ClusterState.Topic;
import io.ottla.broker.status.ClusterState.Transaction;
import io.ottla.broker.status.Durability;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Owners;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.Silence;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.storage.TopicPartition;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** For tests: the facts about a healthy cluster of three nodes, for a test to change. */
public final class Facts {
    static final List<Integer> ALL = List.of(1, 2, 3);

    final List<Topic> topics = new ArrayList<>();
    public final List<Group> groups = new ArrayList<>();
    final List<Transaction> transactions = new ArrayList<>();
    public final List<Gap> gaps = new ArrayList<>();
    private Owners owners = Owners.NONE;
    public Optional<Quorum> quorum = voters(Quorum.State.CAUGHT_UP, Quorum.State.CAUGHT_UP, Quorum.State.CAUGHT_UP);

    private final Map<Integer, Broker> brokers = new TreeMap<>();
    private final Map<Integer, String> racks = new TreeMap<>();
    public final Map<Integer, List<Tally>> refusals = new TreeMap<>();
    final Set<Integer> cordoned = new TreeSet<>();

    public Facts() {
        ALL.forEach(id -> broker(id, Presence.RUNNING));
    }

    /** Voters with ids from 1, of which the first is active. */
    public static Optional<Quorum> voters(Quorum.State... states) {
        var voters = IntStream.range(0, states.length).mapToObj(index -> new Quorum.Voter(index + 1, states[index]));
        return Optional.of(new Quorum(1, voters.toList()));
    }

    /** Puts the brokers from 1 on into these racks, and adds those that are missing. */
    public Facts inRacks(String... names) {
        for (int id = 1; id <= names.length; id++) {
            racks.put(id, names[id - 1]);
            if (!brokers.containsKey(id)) {
                broker(id, Presence.RUNNING);
            }
        }
        return this;
    }

    /** Lets a broker say that it cannot reach the others. */
    public Facts misses(int id, Presence presence, List<Integer> others) {
        List<Sign> signs = others.stream()
                .map(other -> Sign.ofBroker(Sign.Type.UNREACHED, other, "no way to " + other))
                .toList();
        brokers.put(id, new Broker(id, "host:" + id, presence, Optional.empty(), List.of(), signs));
        return this;
    }

    public Facts broker(int id, Presence presence) {
        brokers.put(id, new Broker(id, "host:" + id, presence, Optional.empty(), List.of(), List.of()));
        return this;
    }

    public Facts broker(int id, Presence presence, Exception failure) {
        brokers.put(id, new Broker(id, "host:" + id, presence, Optional.of(Silence.of(failure)), List.of(), List.of()));
        return this;
    }

    public Facts answersOnlyAt(int id, String address) {
        Optional<Silence> silence =
                Optional.of(Silence.of(new ConnectException()).butAnswersAt(address));
        brokers.put(id, new Broker(id, "host:" + id, Presence.RUNNING, silence, List.of(), List.of()));
        return this;
    }

    /** Gives a running broker signs. */
    public Facts says(int id, Sign... signs) {
        brokers.put(id, new Broker(id, "host:" + id, Presence.RUNNING, Optional.empty(), List.of(), List.of(signs)));
        return this;
    }

    /** Gives broker 2 a folder and signs. */
    public Facts second(Folder folder, Sign... signs) {
        brokers.put(2, new Broker(2, "host:2", Presence.RUNNING, Optional.empty(), List.of(folder), List.of(signs)));
        return this;
    }

    /** Adds a topic with one partition, which the first replica in sync leads. */
    public Facts topic(String name, List<Integer> replicas, List<Integer> inSync, int minInSync) {
        int leader = inSync.isEmpty() ? -1 : inSync.getFirst();
        var partition =
                new Partition(new TopicPartition(name, 0), leader, replicas, inSync, List.of(), List.of(), minInSync);
        topics.add(new Topic(name, false, false, List.of(partition)));
        return this;
    }

    Facts ownedBy(Owners known) {
        owners = known;
        return this;
    }

    public ClusterState state() {
        List<Broker> placed = brokers.values().stream()
                .map(one -> new Broker(
                        one.id(),
                        one.address(),
                        one.presence(),
                        one.silence(),
                        one.folders(),
                        one.signs(),
                        Optional.ofNullable(racks.get(one.id())),
                        cordoned.contains(one.id()),
                        refusals.getOrDefault(one.id(), List.of())))
                .toList();
        return new ClusterState(0, "c", placed, quorum, topics, groups, transactions, Durability.UNKNOWN, gaps, owners);
    }

    List<Finding> findings() {
        return Status.of(state()).findings();
    }

    List<Kind> kinds() {
        return findings().stream().map(Finding::kind).toList();
    }

    /** The command of the finding of this kind; empty if it has none. */
    String command(Kind kind) {
        Finding finding = findings().stream()
                .filter(one -> one.kind() == kind)
                .findFirst()
                .orElseThrow();
        return new CommandLines(List.of("--at")).of(finding.command()).orElse("");
    }
}
