package io.ottla.broker.node.simulation;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.controller.decide.TopicNames;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Nodes with replicas of the same partitions, and their clients, in virtual time. One seed decides everything. */
final class SimulatedCluster implements AutoCloseable {
    private static final int FOUNDING_MAX_MS = 20_000;

    private static final String LEDGER = "ledger";

    private final RandomGenerator random;
    private final ClusterPlan plan;
    private final SimulatedNetwork network;
    private final NodeLogs log;
    private final SimulatedBucket bucket = new SimulatedBucket();
    private final List<SimulatedHost> hosts = new ArrayList<>();
    private final CommittedMetadata metadata = new CommittedMetadata(this);
    private final ClusterChecks checks = new ClusterChecks(this);
    private final ClusterClients clients = new ClusterClients(this);
    private final Operator operator = new Operator(this);
    private final Excuses excuses = new Excuses(this);
    private final ElectionBound elections = new ElectionBound(this);
    private final BitFlips flips = new BitFlips(this);

    /** Holds the store of tiered storage, for all nodes. */
    final SimulatedDisk bucketDisk = new SimulatedDisk(0);

    /** The other cluster, if one is the mirror of the other. Both take each step. */
    private Optional<SimulatedCluster> otherSite = Optional.empty();

    private boolean compactsTransactions;

    SimulatedCluster(ClusterPlan plan, RandomGenerator random) {
        this.plan = plan;
        this.random = random;
        this.network = new SimulatedNetwork(random);
        this.log = new NodeLogs(network::nowMs);
    }

    /** A cluster whose brokers reach {@code source} when they copy. The end of the source is also its own. */
    SimulatedCluster(ClusterPlan plan, SimulatedCluster source) {
        this.plan = plan;
        this.random = source.random;
        this.network = source.network.atAnotherSite();
        this.log = source.log;
        this.otherSite = Optional.of(source);
        source.otherSite = Optional.of(this);
    }

    SimulatedCluster otherSite() {
        return otherSite.orElseThrow();
    }

    /** Formats and starts the nodes. */
    void start() {
        log.trace(plan.toString());
        for (int id = 1; id <= plan.nodes(); id++) {
            hosts.add(new SimulatedHost(id, this));
        }
        hosts.forEach(SimulatedHost::start);
        runUntil("all nodes serve", FOUNDING_MAX_MS, () -> running().stream().allMatch(SimulatedProcess::isServing));
    }

    /** Lets {@link #found} compact the coordinators' topics and that of the transactions. The run must allow no loss. */
    void compactTransactions() {
        compactsTransactions = true;
    }

    LogHistory.Kind kindOf(String topic) {
        if (compactsTransactions && (topic.equals(LEDGER) || TopicNames.isInternal(topic))) {
            return LogHistory.Kind.COMPACTED;
        }
        return topic.equals(KeyedWriter.TOPIC) ? LogHistory.Kind.SHORT : LogHistory.Kind.WHOLE;
    }

    /** Starts the nodes, and creates the topics with their clients. */
    void found() {
        start();
        if (plan.has(ClusterPlan.Trait.SHORT_TOPIC)) {
            createKeyed();
        }
        create(ClusterClients.PLAIN, plan.has(ClusterPlan.Trait.SHORT_TOPIC) ? 1 : 2);
        if (plan.has(ClusterPlan.Trait.COORDINATORS)) {
            clients.coordinate(
                    create("__consumer_offsets", 1).getFirst(),
                    create("__transaction_state", 1).getFirst(),
                    create(LEDGER, 2));
        }
    }

    /** Creates the topic of the {@link KeyedWriter}, with its history and its writer. */
    void createKeyed() {
        PartitionId id = create(KeyedWriter.TOPIC, 1).getFirst();
        checks.followKeys(id);
        clients.writeKeys(id);
    }

    /** Formats and starts one more broker. */
    void grow() {
        SimulatedHost host = new SimulatedHost(hosts.size() + 1, this);
        hosts.add(host);
        host.start();
        runUntil("the new broker serves", FOUNDING_MAX_MS, host.process().orElseThrow()::isServing);
    }

    /** Creates a topic unless it exists, and returns its partitions. */
    List<PartitionId> create(String topic, int partitions) {
        runUntil(topic + " exists", FOUNDING_MAX_MS, () -> {
            operator.createTopic(topic, partitions);
            network.advance(20);
            return metadata.image().topics().topic(topic) != null;
        });
        return metadata.partitions().stream()
                .filter(id -> id.topic().equals(topic))
                .toList();
    }

    RandomGenerator random() {
        return random;
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    ClusterPlan plan() {
        return plan;
    }

    SimulatedNetwork network() {
        return network;
    }

    ElectionBound elections() {
        return elections;
    }

    BitFlips flips() {
        return flips;
    }

    SimulatedBucket bucket() {
        return bucket;
    }

    NodeLogs log() {
        return log;
    }

    CommittedMetadata metadata() {
        return metadata;
    }

    ClusterChecks checks() {
        return checks;
    }

    Excuses excuses() {
        return excuses;
    }

    ClusterClients clients() {
        return clients;
    }

    Operator operator() {
        return operator;
    }

    List<SimulatedHost> hosts() {
        return hosts;
    }

    SimulatedHost host(int id) {
        return hosts.get(id - 1);
    }

    List<Integer> brokers() {
        return hosts.stream().map(host -> host.id).toList();
    }

    List<SimulatedProcess> running() {
        return hosts.stream().flatMap(host -> host.process().stream()).toList();
    }

    /** Empty if the node is not running, or if {@code id} stands for no leader. */
    Optional<SimulatedProcess> running(int id) {
        return id < 0 ? Optional.empty() : host(id).process();
    }

    Optional<SimulatedProcess> anyRunning() {
        return anyOf(hosts).process();
    }

    SimulatedPort portAt(PeerAddress address) {
        SimulatedHost host = host(Integer.parseInt(address.host().substring(ClusterPlan.HOST.length())));
        return address.port() == ClusterPlan.BROKER_PORT ? host.brokerPort : host.quorumPort;
    }

    void step() {
        step(1 + random.nextInt(plan.pace().stepMs));
    }

    /** Lets the clients send, lets time pass, and checks the cluster. */
    void step(long ms) {
        clients.step();
        otherSite.ifPresent(other -> other.clients.step());
        network.advance(ms);
        log.check();
        checks.afterStep();
        otherSite.ifPresent(other -> other.checks.afterStep());
    }

    void run(long ms) {
        long endMs = network.nowMs() + ms;
        while (network.nowMs() < endMs) {
            step(Math.min(endMs - network.nowMs(), plan.pace().stepMs));
        }
    }

    /** Fails unless the condition holds in time. The longer that takes, the more rarely the clients send. */
    void runUntil(String what, long patienceMs, BooleanSupplier condition) {
        log.trace("waiting until " + what);
        long beganMs = network.nowMs();
        while (!condition.getAsBoolean()) {
            long waitedMs = network.nowMs() - beganMs;
            if (waitedMs >= patienceMs) {
                throw new AssertionError("over " + patienceMs + " ms until " + what + checks.describe());
            }
            step(Math.min(plan.pace().stepMs + waitedMs / 50, plan.pace().requestTimeoutMs / 2));
        }
    }

    @Override
    public void close() {
        try (log) {
            hosts.forEach(SimulatedHost::kill);
            otherSite.ifPresent(other -> other.hosts.forEach(SimulatedHost::kill));
        }
    }
}
