package io.ottla.broker.data.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Simulates a controller, and three brokers with replicas of one partition, for {@link ReplicationSimulationTest}.
 * Owned by the test's thread. Each step is random. For example, a message is lost, metadata arrives late, or a broker
 * starts again without its last records. After each step, the invariants of replication are checked.
 */
final class ReplicaCluster {
    private static final int BROKERS = 3;
    private static final long LAG_MAX_MS = 1_000;

    private final Random random;
    private final List<Runnable> network = new ArrayList<>();
    private final List<Metadata> metadata = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final int minInSync;
    /** All records that any leader has ever reported as committed. */
    private List<Integer> committed = List.of();

    private int nextRecord;
    private long nowMs = 10_000;

    /** The cluster's state after one decision of the controller. */
    private record Metadata(PartitionRegistration partition, Map<Integer, Long> epochs, Set<Integer> fenced) {}

    ReplicaCluster(long seed) {
        random = new Random(seed);
        minInSync = 1 + random.nextInt(2);
        Map<Integer, Long> epochs = new TreeMap<>();
        ReplicaList all = ReplicaList.of(1, 2, 3);
        for (int id = 1; id <= BROKERS; id++) {
            epochs.put(id, (long) id);
            nodes.add(new Node(id, id));
        }
        metadata.add(new Metadata(Leader.registration(0, 0, all, all), epochs, new TreeSet<>()));
        nodes.forEach(node -> node.learn(0));
    }

    void step() {
        nowMs += random.nextInt(20);
        Node node = nodes.get(random.nextInt(BROKERS));
        switch (random.nextInt(40)) {
            case 0 -> elect(random.nextInt(BROKERS) + 1);
            case 1 -> restart(node);
            case 2 -> fence(node.id);
            case 3 -> unfence(node.id);
            case 4 -> nowMs += LAG_MAX_MS;
            case 5 -> node.lookForLag();
            case 6, 7, 8, 9 -> node.append();
            case 10, 11, 12, 13 -> node.learn(node.seen + random.nextInt(metadata.size() - node.seen));
            case 14, 15, 16, 17, 18, 19 -> node.sendFetch();
            default -> deliverOne();
        }
        check();
    }

    private void deliverOne() {
        if (!network.isEmpty()) {
            network.remove(random.nextInt(network.size())).run();
        }
    }

    /** Lets everything arrive, until all replicas have all records and are in sync. */
    void heal() {
        nodes.forEach(node -> unfence(node.id));
        for (int round = 0; round < 100; round++) {
            nowMs += 10;
            List<Runnable> messages = List.copyOf(network);
            network.clear();
            messages.forEach(Runnable::run);
            nodes.forEach(node -> node.learn(metadata.size() - 1));
            nodes.forEach(Node::sendFetch);
            check();
        }
        assertThat(latest().partition().isr().size()).as("in sync").isEqualTo(BROKERS);
        Node leader = node(latest().partition().leader());
        assertThat(leader.highWatermark).isEqualTo(leader.log.size());
        nodes.forEach(node -> assertThat(node.log).isEqualTo(leader.log));
    }

    private void check() {
        for (int id : latest().partition().isr().toList()) {
            assertThat(startsWith(node(id).log, committed))
                    .as("broker " + id + " is in sync and has what is committed")
                    .isTrue();
        }
        Node leader = node(latest().partition().leader());
        if (leader.epoch() == latest().partition().leaderEpoch()) {
            assertThat(leader.replication
                            .counted()
                            .containsAll(latest().partition().isr()))
                    .as("the leader counts all that are in sync")
                    .isTrue();
        }
    }

    private static boolean startsWith(List<Integer> log, List<Integer> beginning) {
        return log.size() >= beginning.size()
                && log.subList(0, beginning.size()).equals(beginning);
    }

    private Metadata latest() {
        return metadata.getLast();
    }

    private Node node(int id) {
        return nodes.get(id - 1);
    }

    // The controller.

    private void decide(int leader, ReplicaList inSync, Map<Integer, Long> epochs, Set<Integer> fenced) {
        PartitionRegistration before = latest().partition();
        boolean changes = leader != before.leader() || !inSync.equals(before.isr());
        metadata.add(new Metadata(changes ? next(leader, inSync) : before, epochs, fenced));
    }

    private PartitionRegistration next(int leader, ReplicaList inSync) {
        PartitionRegistration before = latest().partition();
        int leaderEpoch = before.leaderEpoch() + (leader == before.leader() ? 0 : 1);
        PartitionRegistration after =
                Leader.registration(leaderEpoch, before.partitionEpoch() + 1, before.replicas(), inSync);
        return led(after, leader);
    }

    private static PartitionRegistration led(PartitionRegistration partition, int leader) {
        return new PartitionRegistration(
                partition.replicas(),
                partition.directories(),
                partition.isr(),
                partition.removingReplicas(),
                partition.addingReplicas(),
                partition.elr(),
                partition.lastKnownElr(),
                leader,
                partition.leaderRecoveryState(),
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                List.of(),
                HandOver.NONE);
    }

    private void elect(int leader) {
        if (latest().partition().isr().contains(leader)) {
            decide(leader, latest().partition().isr(), latest().epochs(), latest().fenced());
        }
    }

    private InSyncAnswer alter(int leader, InSyncChange change) {
        PartitionRegistration now = latest().partition();
        if (leader != now.leader() || change.leaderEpoch() != now.leaderEpoch()) {
            return new InSyncAnswer.Refused(ErrorCode.FENCED_LEADER_EPOCH);
        }
        if (change.partitionEpoch() != now.partitionEpoch()) {
            return new InSyncAnswer.Refused(ErrorCode.INVALID_UPDATE_VERSION);
        }
        List<Integer> wanted = new ArrayList<>();
        for (InSyncChange.Member member : change.inSync()) {
            boolean eligible = !latest().fenced().contains(member.brokerId())
                    && member.brokerEpoch() == latest().epochs().get(member.brokerId());
            if (!eligible && member.brokerId() != leader) {
                // The leader may have sent this change twice. Because of the new partition epoch, the controller also
                // refuses the second request.
                metadata.add(new Metadata(next(leader, now.isr()), latest().epochs(), latest().fenced()));
                return new InSyncAnswer.Refused(ErrorCode.INELIGIBLE_REPLICA);
            }
            wanted.add(member.brokerId());
        }
        decide(leader, ReplicaList.from(wanted), latest().epochs(), latest().fenced());
        PartitionRegistration after = latest().partition();
        return new InSyncAnswer.Applied(after.leaderEpoch(), after.partitionEpoch(), after.isr());
    }

    /** Fences a broker and takes it out of the in-sync replicas, unless it is the last one in sync. */
    private void fence(int id) {
        ReplicaList left = latest().partition().isr().without(id);
        if (!left.isEmpty()) {
            Set<Integer> fenced = new TreeSet<>(latest().fenced());
            fenced.add(id);
            int leader = latest().partition().leader();
            decide(leader == id ? left.get(0) : leader, left, latest().epochs(), fenced);
        }
    }

    private void unfence(int id) {
        Set<Integer> fenced = new TreeSet<>(latest().fenced());
        if (fenced.remove(id)) {
            decide(latest().partition().leader(), latest().partition().isr(), latest().epochs(), fenced);
        }
    }

    /**
     * Starts a broker again with only the beginning of its log, and takes it out of the in-sync replicas. Does nothing
     * if it is the last one in sync.
     */
    private void restart(Node node) {
        ReplicaList left = latest().partition().isr().without(node.id);
        if (left.isEmpty()) {
            return;
        }
        Map<Integer, Long> epochs = new TreeMap<>(latest().epochs());
        epochs.put(node.id, 100L + metadata.size());
        int leader = latest().partition().leader();
        decide(leader == node.id ? left.get(0) : leader, left, epochs, latest().fenced());
        Node again = new Node(node.id, epochs.get(node.id));
        again.log.addAll(node.log.subList(0, random.nextInt(node.log.size() + 1)));
        nodes.set(node.id - 1, again);
        again.learn(metadata.size() - 1);
    }

    /** A running broker. When the broker starts again, a new object takes its place. */
    private final class Node implements ReplicaBrokers {
        private final int id;
        private final long brokerEpoch;
        private final List<Integer> log = new ArrayList<>();
        private long highWatermark;
        /** The index in {@link #metadata} of the latest decision that this broker knows. */
        private int seen;

        /** Set while this broker leads, as far as it knows; otherwise null. */
        private Replication replication;

        Node(int id, long brokerEpoch) {
            this.id = id;
            this.brokerEpoch = brokerEpoch;
        }

        private boolean isGone() {
            return node(id) != this;
        }

        private PartitionRegistration partition() {
            return metadata.get(seen).partition();
        }

        private int epoch() {
            return partition().leaderEpoch();
        }

        void learn(int version) {
            seen = version;
            if (partition().leader() != id) {
                replication = null;
                return;
            }
            if (replication == null) {
                replication = new Replication(this, LAG_MAX_MS);
            }
            replication.changed(partition(), log.size(), nowMs);
            advance();
        }

        void append() {
            if (replication != null) {
                log.add(nextRecord++);
                advance();
            }
        }

        private void advance() {
            highWatermark = replication.highWatermark(highWatermark, log.size(), minInSync, nowMs);
            List<Integer> mine = log.subList(0, (int) highWatermark);
            assertThat(startsWith(mine, committed) || startsWith(committed, mine))
                    .as("all leaders commit the same records")
                    .isTrue();
            committed = mine.size() > committed.size() ? List.copyOf(mine) : committed;
        }

        void lookForLag() {
            if (replication != null) {
                replication.lag(log.size(), nowMs).ifPresent(this::ask);
            }
        }

        private void ask(InSyncChange change) {
            InSyncAnswer lost = new InSyncAnswer.Refused(ErrorCode.NETWORK_EXCEPTION);
            switch (random.nextInt(10)) {
                case 0 -> network.add(() -> answered(change, lost));
                case 1 -> {
                    // Only the answer is lost. The request may reach the controller late.
                    network.add(() -> answered(change, lost));
                    network.add(() -> alter(id, change));
                }
                default ->
                    network.add(() -> {
                        InSyncAnswer answer = alter(id, change);
                        network.add(() -> answered(change, answer));
                    });
            }
        }

        private void answered(InSyncChange change, InSyncAnswer answer) {
            if (!isGone() && replication != null) {
                replication.answered(change, answer);
                advance();
            }
        }

        void sendFetch() {
            boolean lost = random.nextInt(10) == 0;
            if (replication == null && !lost) {
                int leader = partition().leader();
                int inEpoch = epoch();
                List<Integer> has = List.copyOf(log);
                network.add(() -> node(leader).handleFetch(this, inEpoch, has));
            }
        }

        private void handleFetch(Node from, int inEpoch, List<Integer> has) {
            FollowerId follower = new FollowerId(from.id, from.brokerEpoch);
            if (replication == null || inEpoch != epoch() || replication.refusal(follower) != ErrorCode.NONE) {
                return;
            }
            int same = 0;
            while (same < Math.min(has.size(), log.size()) && has.get(same).equals(log.get(same))) {
                same++;
            }
            if (same == has.size()) {
                replication.fetched(follower, same, log.size(), nowMs);
                Optional<InSyncChange> change = replication.joins(from.id, highWatermark, minInSync);
                change.ifPresent(this::ask);
                advance();
            }
            int agreed = same;
            List<Integer> records = List.copyOf(log.subList(same, log.size()));
            network.add(() -> from.handleRecords(inEpoch, has, agreed, records));
        }

        private void handleRecords(int inEpoch, List<Integer> askedWith, int agreed, List<Integer> records) {
            if (!isGone() && replication == null && inEpoch == epoch() && log.equals(askedWith)) {
                log.subList(agreed, log.size()).clear();
                log.addAll(records);
            }
        }

        @Override
        public long epochOf(int brokerId) {
            return metadata.get(seen).epochs().get(brokerId);
        }

        @Override
        public boolean isActive(int brokerId) {
            return !metadata.get(seen).fenced().contains(brokerId);
        }

        @Override
        public boolean isOnline(int brokerId, Uuid directory) {
            return true;
        }
    }
}
