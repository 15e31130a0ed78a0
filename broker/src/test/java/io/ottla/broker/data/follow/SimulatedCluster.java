package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.CountedReplicas;
import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Brokers with replicas of the same partitions, their controller, and clients, all on one thread and in virtual time.
 * One seed decides everything. {@link ClusterFaults} disturbs the cluster.
 *
 * <p>After each step, all brokers must agree on which records are committed, and all in-sync replicas must have them.
 * Before a leader commits a record, it must wait for all replicas that are in sync according to the controller. The
 * controller names no leader that is fenced or has lost its log.
 */
final class SimulatedCluster {
    static final int REPLICAS = 3;

    private static final int STEP_MAX_MS = 10;
    private static final int HEAL_MS = 15_000;
    private static final int STOPPED_MAX_MS = 300;
    private static final int FIRST_CLIENT = 100;
    private static final String TOPIC = "one";

    private final Random random;
    private final SimulatedNetwork network;
    private final SimulatedController controller;
    private final Map<String, String> configs;
    /** True if each record is on the disks before it counts as copied ({@code log.flush.interval.messages=1}). */
    private final boolean flushes;

    private final Map<Integer, SimulatedMember> members = new TreeMap<>();
    /** The disks of the brokers that are not running. */
    private final Map<Integer, SimulatedDisk> disksLeft = new TreeMap<>();

    private final Map<PartitionId, CommittedRecords> committed = new LinkedHashMap<>();
    private final ClusterClients clients = new ClusterClients(this);
    private int addresses;
    private long producerIds;

    SimulatedCluster(long seed) {
        random = new Random(seed);
        network = new SimulatedNetwork(random);
        controller = new SimulatedController(random, network::nowMs, random.nextBoolean());
        flushes = random.nextInt(3) == 0;
        configs = Map.of(
                "replica.lag.time.max.ms",
                "200",
                "min.insync.replicas",
                Integer.toString(1 + random.nextInt(2)),
                "log.flush.interval.messages",
                flushes ? "1" : Long.toString(Long.MAX_VALUE));
        int size = random.nextInt(5) == 0 ? 5 : 3;
        for (int id = 1; id <= size; id++) {
            disksLeft.put(id, SimulatedBroker.emptyDisk(random.nextLong()));
            start(id);
        }
        runUntil(() -> members.keySet().stream().allMatch(controller.image().nodes()::isActive), "all are registered");
        createTopic(TOPIC, 2).forEach(clients::write);
        if (random.nextBoolean()) {
            clients.coordinate(
                    createTopic("__consumer_offsets", 1).getFirst(),
                    createTopic("__transaction_state", 1).getFirst(),
                    createTopic("ledger", 2));
        }
    }

    SimulatedNetwork network() {
        return network;
    }

    SimulatedController controller() {
        return controller;
    }

    Random random() {
        return random;
    }

    boolean flushes() {
        return flushes;
    }

    /** The ids of all brokers. */
    List<Integer> brokers() {
        List<Integer> ids = new ArrayList<>(members.keySet());
        disksLeft.keySet().stream().filter(id -> !members.containsKey(id)).forEach(ids::add);
        return ids.stream().sorted().toList();
    }

    /** The addresses of all clients that there ever were. */
    List<Integer> clients() {
        return IntStream.range(FIRST_CLIENT, FIRST_CLIENT + addresses).boxed().toList();
    }

    /** An address for another client. */
    int newAddress() {
        return FIRST_CLIENT + addresses++;
    }

    long nextProducerId() {
        return producerIds++;
    }

    void nextProducerId(Consumer<OptionalLong> to) {
        to.accept(OptionalLong.of(nextProducerId()));
    }

    Optional<SimulatedMember> running(int id) {
        return Optional.ofNullable(members.get(id));
    }

    Optional<SimulatedMember> anyRunning() {
        return running(1 + random.nextInt(brokers().size()));
    }

    // Brokers and topics.

    /** Starts a broker with its disk, unless it is running. */
    void start(int id) {
        SimulatedDisk disk = disksLeft.remove(id);
        if (disk != null) {
            members.put(
                    id,
                    new SimulatedMember(
                            disk, new SimulatedBroker.Setup(id, 1 + id % 2, configs, network.nowMs(), random), this));
        }
    }

    /** Ends a process. After a power loss, its disk keeps only what was forced. */
    void end(SimulatedMember member, boolean losesPower) {
        members.remove(member.id);
        disksLeft.put(member.id, member.end(losesPower));
    }

    /** Creates a topic with readers. Returns its partitions. */
    List<PartitionId> createTopic(String name, int partitions) {
        List<Integer> all = brokers();
        List<List<Integer>> replicas = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            int first = random.nextInt(all.size());
            replicas.add(IntStream.range(0, REPLICAS)
                    .mapToObj(k -> all.get((first + k) % all.size()))
                    .toList());
        }
        Uuid id = controller.createTopic(name, replicas, Map.of());
        List<PartitionId> created = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            PartitionId partition = new PartitionId(name, id, i);
            CommittedRecords records = new CommittedRecords(partition);
            committed.put(partition, records);
            clients.read(partition, records);
            created.add(partition);
        }
        return created;
    }

    /** Deletes the topic {@link #TOPIC}, and creates another of that name, with new clients that write to it. */
    void createAgain() {
        TopicImage topic = controller.image().topics().topic(TOPIC);
        controller.deleteTopic(topic.id());
        committed.keySet().removeIf(partition -> partition.topicId().equals(topic.id()));
        clients.forget(topic.id());
        createTopic(TOPIC, 1 + random.nextInt(2)).forEach(clients::write);
    }

    // Time.

    void step() {
        step(1 + random.nextInt(STEP_MAX_MS));
    }

    private void step(int ms) {
        network.advance(ms);
        controller.fenceLost();
        for (SimulatedMember member : List.copyOf(members.values())) {
            turn(member);
        }
        clients.step();
        committed.forEach(this::check);
    }

    private void turn(SimulatedMember member) {
        try {
            member.turn();
            if (member.lacksAllDirs()) {
                end(member, false);
            } else if (member.mayStop()) {
                member.stop();
                end(member, false);
                network.later(random.nextInt(STOPPED_MAX_MS), () -> start(member.id));
            }
        } catch (SimulatedCrash died) {
            end(member, false);
        }
    }

    private interface Condition {
        boolean holds();
    }

    private void runUntil(Condition condition, String what) {
        long endMs = network.nowMs() + HEAL_MS;
        while (!condition.holds()) {
            assertThat(network.nowMs()).as("time until %s: %s", what, this).isLessThan(endMs);
            step(STEP_MAX_MS);
        }
    }

    /**
     * Ends all faults. Then each client must succeed again, all replicas must be in sync, all transactions must end,
     * and the logs must be equal.
     */
    void heal() {
        network.heal();
        controller.takeOver();
        brokers().forEach(this::start);
        members.values().forEach(SimulatedMember::heal);
        // In this step, the brokers notice which disks have failed.
        step();
        runUntil(() -> committed.keySet().stream().allMatch(this::isServed), "all leaders have their logs");
        replaceDisks();
        Map<SimulatedClient, Integer> before = clients.successes();
        runUntil(
                () -> before.keySet().stream().allMatch(one -> one.successes() > before.get(one) + 1),
                "all clients succeed");
        runUntil(() -> committed.keySet().stream().allMatch(this::isWhole), "all replicas are in sync");
        clients.stopWriting();
        runUntil(() -> committed.keySet().stream().allMatch(this::isFinished), "all logs are equal and fully read");
        committed.forEach((id, records) -> {
            for (int replica : registration(id).replicas().toList()) {
                records.checkAll(replica, members.get(replica).partition(id));
            }
        });
        Map<PartitionId, Map<Long, ByteBuffer>> logs = new LinkedHashMap<>();
        committed.forEach((id, records) -> logs.put(id, records.batches()));
        clients.check(logs);
    }

    /** True if the partition has no leader, or its leader has the log in a working data folder. */
    private boolean isServed(PartitionId id) {
        int leader = registration(id).leader();
        return leader < 0 || (members.containsKey(leader) && members.get(leader).partition(id) != null);
    }

    /** Restarts the brokers that have lost a data folder. Their disks work again. */
    private void replaceDisks() {
        for (SimulatedMember member : List.copyOf(members.values())) {
            if (member.lacksDir()) {
                end(member, false);
                controller.fence(member.id);
            }
        }
        brokers().forEach(this::start);
    }

    private boolean isWhole(PartitionId id) {
        PartitionRegistration now = registration(id);
        return now.isr().size() == now.replicas().size();
    }

    /** True if no transaction is open, and all replicas and the reader have all records. */
    private boolean isFinished(PartitionId id) {
        long end = committed.get(id).end();
        return clients.hasReadTo(id, end)
                && registration(id).replicas().toList().stream().allMatch(replica -> {
                    Partition found =
                            members.containsKey(replica) ? members.get(replica).partition(id) : null;
                    return found != null
                            && found.log().lastStableOffset() == end
                            && found.log().logEndOffset() == end;
                });
    }

    // Invariants.

    /** True if the newest metadata names the broker as the leader of the partition. */
    boolean leads(int broker, PartitionId id) {
        PartitionRegistration newest = registration(id);
        return newest != null && newest.leader() == broker;
    }

    /** True if a broker no longer leads the partition, but does not know it yet. */
    boolean hasOutdatedLeader(PartitionId id) {
        int newestEpoch = registration(id).leaderEpoch();
        return members.values().stream()
                .map(member -> member.partition(id))
                .anyMatch(partition -> partition != null
                        && partition.leadership().leads()
                        && partition.leadership().epoch() < newestEpoch);
    }

    private PartitionRegistration registration(PartitionId id) {
        return controller.image().topics().partition(id.topicId(), id.partition());
    }

    private void check(PartitionId id, CommittedRecords records) {
        PartitionRegistration now = registration(id);
        checkLeader(id, now);
        for (SimulatedMember member : members.values()) {
            Partition partition = member.partition(id);
            if (partition != null && member.isServing()) {
                records.check(member.id, partition);
                boolean leadsNow =
                        partition.leadership().leads() && partition.leadership().epoch() == now.leaderEpoch();
                assertThat(!leadsNow || CountedReplicas.of(partition).containsAll(now.isr()))
                        .as("broker %s counts all in-sync replicas of %s: %s", member.id, id, now)
                        .isTrue();
            }
        }
        for (int replica : now.isr().toList()) {
            Partition partition =
                    members.containsKey(replica) ? members.get(replica).partition(id) : null;
            if (partition != null) {
                assertThat(partition.log().logEndOffset())
                        .as("end of %s on broker %s, which is in sync: %s", id, replica, now)
                        .isGreaterThanOrEqualTo(records.end());
            }
        }
    }

    private void checkLeader(PartitionId id, PartitionRegistration now) {
        NodesImage nodes = controller.image().nodes();
        boolean mayLead = !now.hasLeader()
                || (!nodes.broker(now.leader()).fenced()
                        && nodes.isOnline(now.leader(), now.directoryOf(now.leader())));
        assertThat(mayLead)
                .as("the leader of %s is unfenced, and its data folder online: %s", id, now)
                .isTrue();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (PartitionId id : committed.keySet()) {
            text.append('\n').append(id).append(' ').append(registration(id)).append(" committed ");
            text.append(committed.get(id).end());
            for (SimulatedMember member : members.values()) {
                Partition partition = member.partition(id);
                text.append("; ").append(member.id).append(": ");
                text.append(
                        partition == null
                                ? "none"
                                : partition.leadership().epoch() + " "
                                        + partition.highWatermark() + "/"
                                        + partition.log().logEndOffset());
            }
        }
        return text.toString();
    }
}
