package io.ottla.broker.control.balance;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Configs.Edit;
import io.ottla.broker.peer.client.LeaderLoad;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Reassignments;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.ShellWord;
import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.LeaderSurplus;
import io.ottla.controller.balance.Move;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AlterPartitionReassignmentsResponse;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.ottla.wire.message.ElectLeadersResponse;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseBroker;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The requests that balancing needs. Each may be repeated after an {@link IOException}. A lasting refusal is a
 * {@link BalanceException}.
 */
public final class ClusterAdmin {
    /** The part of each disk that copies leave free by default. */
    public static final long KEEP_FREE_PERCENT = 10;

    /** Tells the user of a command how to mend a lack of rights. */
    public static final String ADVICE_FOR_COMMANDS = "name an administrator in --command-config";

    private static final int TIMEOUT_MS = 20_000;

    /** The longest wait for an answer. It outlasts that of the brokers for the controller. */
    public static final int ANSWER_TIMEOUT_MS = TIMEOUT_MS + 10_000;

    private static final int FIRST_VERSION_WITH_FIXED_FACTOR = 1;
    /** A topic or a move may end at any time, and the metadata shows the outcome of an election. */
    private static final Set<ErrorCode> HARMLESS = Set.of(
            ErrorCode.NONE,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
            ErrorCode.ELECTION_NOT_NEEDED,
            ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE);

    private final BrokerCalls calls;
    private final String adviceOnRights;
    private final List<String> connection;
    private final long keepFreePercent;
    private final Map<Integer, MetadataResponseBroker> running = new TreeMap<>();

    /**
     * @param roomBytes as in {@link Layout.Broker}
     * @param load empty if the broker does not tell it, or if only some logs were asked for
     */
    public record Disks(long roomBytes, Map<TopicPartition, Long> sizes, Optional<LeaderLoad> load) {}

    /**
     * For a command.
     *
     * @param connection the arguments by which the user has reached the cluster, for the commands that messages advise
     */
    public ClusterAdmin(BrokerCalls calls, List<String> connection, long keepFreePercent) {
        this(calls, ADVICE_FOR_COMMANDS, connection, keepFreePercent);
    }

    private ClusterAdmin(BrokerCalls calls, String adviceOnRights, List<String> connection, long keepFreePercent) {
        this.calls = calls;
        this.adviceOnRights = adviceOnRights;
        this.connection = List.copyOf(connection);
        this.keepFreePercent = keepFreePercent;
    }

    /** For a broker that asks in its own name. */
    public static ClusterAdmin ofNode(BrokerCalls calls) {
        return new ClusterAdmin(calls, "add the brokers' user to super.users", List.of(), KEEP_FREE_PERCENT);
    }

    /** Brings {@link #running} up to date, as each request for partitions does. */
    public void findBrokers() throws IOException {
        learn(Topics.none(calls));
    }

    public Map<Integer, MetadataResponseBroker> running() {
        return Collections.unmodifiableMap(running);
    }

    public Map<TopicPartition, MetadataResponsePartition> partitions() throws IOException {
        return learn(Topics.all(calls));
    }

    /** Returns the partitions of the moves' topics. */
    public Map<TopicPartition, MetadataResponsePartition> partitions(List<Move> moves) throws IOException {
        return learn(Topics.named(calls, byTopic(moves).keySet()));
    }

    private Map<TopicPartition, MetadataResponsePartition> learn(MetadataResponse answer) throws IOException {
        running.clear();
        answer.brokers().forEach(broker -> running.put(broker.nodeId(), broker));
        for (var topic : answer.topics()) {
            check("describe " + topic.name(), Reply.of(topic.errorCode(), null));
        }
        return new TreeMap<>(Topics.partitions(answer));
    }

    /** Returns the rack of each registered broker. Before Kafka 4.0, those that are down are missing. */
    Map<Integer, Optional<String>> racks() throws IOException {
        var answer = check("describe the brokers", Nodes.registered(calls, false));
        Map<Integer, Optional<String>> racks = new TreeMap<>();
        answer.brokers().forEach(broker -> racks.put(broker.brokerId(), Optional.ofNullable(broker.rack())));
        return racks;
    }

    /** Returns the sizes of all logs of a broker. */
    public Disks disks(int brokerId) throws IOException {
        return disksIn(brokerId, Nodes.foldersWithLoad(this::send, brokerId));
    }

    /** Returns only the sizes of the moves' logs. */
    public Disks disks(int brokerId, List<Move> moves) throws IOException {
        return disksIn(
                brokerId,
                Nodes.folders(
                        this::send,
                        brokerId,
                        moves.stream().map(Move::partition).toList()));
    }

    /** The broker chooses the folder of a new replica, so its room is that of its fullest folder. */
    private Disks disksIn(int brokerId, Reply<List<DescribeLogDirsResult>> reply) throws IOException {
        var folders = check("describe the log directories of broker " + brokerId, reply);
        long roomBytes = folders.stream()
                .filter(folder -> folder.errorCode() == ErrorCode.NONE.code() && !folder.isCordoned())
                .mapToLong(folder -> Math.max(0, folder.usableBytes() - folder.totalBytes() / 100 * keepFreePercent))
                .min()
                .orElse(Layout.Broker.CLOSED);
        return new Disks(roomBytes, Nodes.sizes(folders), LeaderLoad.in(folders));
    }

    /** Returns the reassignments in progress, without their sizes. */
    public List<Move> moving() throws IOException {
        List<Move> moves = new ArrayList<>();
        check("list the moves", Reassignments.ongoing(calls, TIMEOUT_MS))
                .forEach((name, each) -> moves.add(new Move(
                        name,
                        without(each.replicas(), each.addingReplicas()),
                        without(each.replicas(), each.removingReplicas()),
                        0)));
        return moves;
    }

    /** Returns those of the moves whose partitions are being reassigned. */
    public List<Move> stillMoving(List<Move> moves) throws IOException {
        Set<TopicPartition> names = moving().stream().map(Move::partition).collect(Collectors.toSet());
        return moves.stream().filter(move -> names.contains(move.partition())).toList();
    }

    private static List<Integer> without(List<Integer> all, List<Integer> some) {
        return all.stream().filter(id -> !some.contains(id)).toList();
    }

    public void begin(List<Move> moves) throws IOException {
        reassign(moves, Move::to);
    }

    public void cancel(List<Move> moves) throws IOException {
        reassign(moves, move -> null);
    }

    private void reassign(List<Move> moves, Function<Move, List<Integer>> replicas) throws IOException {
        Map<TopicPartition, List<Integer>> wanted = new LinkedHashMap<>();
        moves.forEach(move -> wanted.put(move.partition(), replicas.apply(move)));
        // Outdated metadata lists the old and the new replicas of a move. A plan from it would keep too many.
        boolean changesFactor =
                moves.stream().anyMatch(move -> move.from().size() != move.to().size());
        IntFunction<ApiMessage> request = version -> Reassignments.request(wanted.keySet(), wanted::get)
                .timeoutMs(TIMEOUT_MS)
                .allowReplicationFactorChange(changesFactor || version < FIRST_VERSION_WITH_FIXED_FACTOR);
        var call = new BrokerCalls.Call(ApiKey.ALTER_PARTITION_REASSIGNMENTS, request, true);
        var answer = (AlterPartitionReassignmentsResponse) calls.send(BrokerCalls.ANY, call);
        check("move partitions", Reply.of(answer.errorCode(), answer.errorMessage()));
        for (var topic : answer.responses()) {
            for (var each : topic.partitions()) {
                check(
                        "move " + topic.name() + "-" + each.partitionIndex(),
                        Reply.of(each.errorCode(), each.errorMessage()));
            }
        }
    }

    public void electPreferred(List<Move> moves) throws IOException {
        var request = Reassignments.election(moves.stream().map(Move::partition).toList());
        var answer = calls.ask(BrokerCalls.ANY, request.timeoutMs(TIMEOUT_MS), ElectLeadersResponse.class);
        check("elect leaders", Reply.of(answer.errorCode(), null));
        for (var topic : answer.replicaElectionResults()) {
            for (var each : topic.partitionResult()) {
                check("elect a leader of " + topic.topic(), Reply.of(each.errorCode(), each.errorMessage()));
            }
        }
    }

    /**
     * Returns the values of the keys that are set for the resources themselves. A hidden value is "?".
     *
     * @param resources topics, a single broker, or the cluster
     */
    Map<ConfigResource, Map<String, String>> ownValues(List<ConfigResource> resources, List<String> keys)
            throws IOException {
        Map<ConfigResource, Map<String, String>> values = new TreeMap<>();
        for (Configs.Described found : describe(resources, keys)) {
            found.entries().stream()
                    .filter(each -> found.isOwn(each) && !"".equals(each.value()))
                    .forEach(each -> values.computeIfAbsent(found.resource(), _ -> new TreeMap<>())
                            .put(each.name(), each.value() == null ? "?" : each.value()));
        }
        return values;
    }

    /** Tells if a broker has this key, with any value. */
    boolean knows(ConfigResource broker, String key) throws IOException {
        return describe(List.of(broker), List.of(key)).stream()
                .anyMatch(found -> !found.entries().isEmpty());
    }

    private List<Configs.Described> describe(List<ConfigResource> resources, List<String> keys) throws IOException {
        List<Configs.Described> all = new ArrayList<>();
        for (var reply : Configs.describe(this::send, resources, keys)) {
            all.add(check("read the settings of " + label(reply.value().resource()), reply));
        }
        return all;
    }

    /** Tells a cluster that fills new brokers by itself to leave this one out. Changes nothing in other clusters. */
    public void preventFilling(int brokerId) throws IOException {
        if (!ownValues(List.of(ConfigResource.CLUSTER_DEFAULT), List.of(Newcomers.SETTLED_KEY))
                .isEmpty()) {
            configure(
                    ConfigResource.CLUSTER_DEFAULT, List.of(Edit.SET.of(Newcomers.DRAINED_PREFIX + brokerId, "true")));
        }
    }

    public void store(LeaderSurplus surplus) throws IOException {
        configure(
                ConfigResource.CLUSTER_DEFAULT,
                List.of(
                        surplus.isEmpty()
                                ? Edit.DELETE.of(LeaderSurplus.KEY, null)
                                : Edit.SET.of(LeaderSurplus.KEY, surplus.toValue())));
    }

    /** Makes all changes at once. */
    void configure(ConfigResource resource, List<AlterableConfig> changes) throws IOException {
        configure(Map.of(resource, changes), changed -> {});
    }

    /**
     * Changes a single broker, or many topics in one request.
     *
     * @param changed gets each resource that has taken its changes, even if another one is refused
     */
    void configure(Map<ConfigResource, List<AlterableConfig>> changes, Consumer<ConfigResource> changed)
            throws IOException {
        var replies = Configs.changeAll(this::send, changes, false);
        replies.keySet().stream()
                .filter(resource -> HARMLESS.contains(replies.get(resource).error()))
                .forEach(changed);
        for (var reply : replies.entrySet()) {
            check("change the settings of " + label(reply.getKey()), reply.getValue());
        }
    }

    static String label(ConfigResource resource) {
        return resource.equals(ConfigResource.CLUSTER_DEFAULT)
                ? "the cluster"
                : resource.type().name().toLowerCase(Locale.ROOT) + " " + resource.name();
    }

    static Map<String, List<Move>> byTopic(List<Move> moves) {
        return moves.stream()
                .collect(Collectors.groupingBy(move -> move.partition().topic(), TreeMap::new, Collectors.toList()));
    }

    /** A second copy of these edits changes nothing, so they outlive a connection that broke during a long move. */
    private ApiMessage send(int brokerId, BrokerCalls.Call call) throws IOException {
        if (brokerId != BrokerCalls.ANY && !running.containsKey(brokerId)) {
            throw new IOException("broker " + brokerId + " is not running; start it, or let 'ottla drain " + brokerId
                    + " --apply " + connectionOptions() + "' cancel the moves to it");
        }
        return calls.send(brokerId, new BrokerCalls.Call(call.api(), call.request(), true));
    }

    private <T> T check(String action, Reply<T> reply) throws IOException {
        if (HARMLESS.contains(reply.error())) {
            return reply.value();
        }
        String message = "cannot " + action + ": " + reply.reason();
        if (reply.error().isRetriable()) {
            throw new IOException(message);
        }
        throw new BalanceException(reply.isForbidden() ? "no right to " + action + "; " + adviceOnRights : message);
    }

    /** The address and the login, quoted for a shell. Without them, a pasted command would ask another cluster. */
    public String connectionOptions() {
        return connection.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    }
}
