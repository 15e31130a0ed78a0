package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes Ottla choose elections in a sound cluster of three nodes, while {@link CountingWriter}s write with acks=1 and
 * acks=all. Afterwards, each acknowledged record must be in the log exactly once. There is no excuse.
 *
 * <p>These writers have a topic of their own, which ends with the check. A real fault may lose or double their records.
 */
final class ChosenElections {
    static final String TOPIC = "counted";

    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final String OLD_KEY = "old";
    private static final int OLD_RECORDS = 3;
    private static final int PATIENCE_MS = 90_000;
    private static final int TICK_MS = 4;

    /** The cluster's other clients take a step at one in so many ticks. */
    private static final int STEP_ONE_IN = 25;

    /** With this delay of each response, the followers copy slower than the writers write. */
    static final int OVERLOAD_MS = 60;

    private static final int LAG_MAX_MS = 25;

    private final SimulatedCluster cluster;
    private final PartitionId id;
    private final List<CountingWriter> writers;

    /** The reasons for an election. */
    enum Move {
        PREFERRED_LEADER,
        REASSIGNMENT,
        GRACEFUL_STOP,
        STEPPING_ASIDE
    }

    ChosenElections(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.id = cluster.create(TOPIC, 1).getFirst();
        this.writers = Stream.of(1, 1, -1)
                .map(acks -> new CountingWriter(cluster, id, acks))
                .toList();
        writeOldSegments();
    }

    /** Makes a few random moves, and returns the time within which writes must go on. */
    int accident() {
        // Only the brokers of Ottla hand over without a loss.
        int moves = cluster.plan().has(ClusterPlan.Trait.KAFKA_PEER) ? 0 : 3;
        for (; moves > 0; moves--) {
            make(cluster.anyOf(List.of(Move.values())));
        }
        end();
        return cluster.plan().pace().requestTimeoutMs;
    }

    /** Each of these records fills a segment. The writers' records share a large one. */
    private void writeOldSegments() {
        cluster.run(1_000);
        for (int i = 0; i < OLD_RECORDS; i++) {
            var batch = new BatchBuilder().append(cluster.network().nowMs(), Records.bytes(OLD_KEY), new byte[1_000]);
            leader().handle(ApiKey.PRODUCE, 11, Requests.produceRequest(-1, TOPIC, 0, Records.records(batch)), _ -> {});
            cluster.run(50);
        }
        cluster.operator().configure(TOPIC, "internal.segment.bytes", "200000");
        cluster.run(100);
    }

    /** Lets the followers fall far behind, although they stay in sync. */
    void overloadFollowers(long forMs) {
        state().replicas()
                .without(leader().id)
                .toList()
                .forEach(node -> cluster.network().slowDown(leader().id, node, OVERLOAD_MS));
        writeFor(forMs);
    }

    void make(Move move) {
        make(move, cluster.random().nextInt(LAG_MAX_MS));
    }

    /** @param lagMs the time that each answer of the leader takes longer to reach a follower */
    void make(Move move, int lagMs) {
        SimulatedProcess leader = leader();
        List<Integer> followers = state().replicas().without(leader.id).toList();
        followers.forEach(node -> cluster.network().slowDown(leader.id, node, lagMs));
        writeFor(100);
        cluster.log().trace(move + " with leader " + leader.id);
        switch (move) {
            case PREFERRED_LEADER -> cluster.operator().prefer(id, cluster.anyOf(followers));
            case REASSIGNMENT -> cluster.operator().moveTo(id, followers);
            case GRACEFUL_STOP -> leader.stopGracefully();
            case STEPPING_ASIDE -> spoilWithoutRepair(leader);
        }
        writeUntil("another replica leads", () -> state().hasLeader() && state().leader() != leader.id);
        writeFor(200);
        cluster.network().mend();
        switch (move) {
            case PREFERRED_LEADER -> {}
            case REASSIGNMENT -> cluster.operator().moveTo(id, ALL);
            case GRACEFUL_STOP, STEPPING_ASIDE -> restart(leader);
        }
        cluster.run(100);
        cluster.runUntil("the cluster is sound again", PATIENCE_MS, this::isSound);
        check(move.toString());
    }

    private void spoilWithoutRepair(SimulatedProcess leader) {
        leader.disk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.WRITE
                                && path.toString().contains(id.folderName())
                                && path.toString().endsWith(".cleaned")
                        ? Optional.of(new DiskFullException(path, null))
                        : Optional.empty());
        spoil(leader);
    }

    /** Damages the oldest batch of a replica. The scrub finds it. */
    void spoil(SimulatedProcess node) {
        cluster.log().expectFindings();
        node.host.files().flipBit(segmentsOf(node).getFirst(), Byte.SIZE * (RecordBatch.HEADER_SIZE + 30L));
    }

    private void restart(SimulatedProcess node) {
        node.stop();
        cluster.runUntil(
                "the node has stopped",
                PATIENCE_MS,
                () -> cluster.running(node.id).isEmpty());
        node.host.start();
    }

    private boolean isSound() {
        return cluster.running().stream()
                        .allMatch(node -> node.isServing()
                                && node.partition(id) != null
                                && !node.partition(id).log().health().isDamaged())
                && cluster.metadata().partitions().stream()
                        .map(cluster.metadata()::of)
                        .allMatch(now -> now.isr().size() == ALL.size() && !now.isReassigning());
    }

    void writeFor(long ms) {
        long endMs = cluster.network().nowMs() + ms;
        writeUntil("the time is over", () -> cluster.network().nowMs() >= endMs);
    }

    private void writeUntil(String what, BooleanSupplier condition) {
        for (int tick = 0; !condition.getAsBoolean(); tick++) {
            assertThat(tick * TICK_MS).as("the time until %s", what).isLessThan(PATIENCE_MS);
            writers.forEach(SimulatedClient::step);
            if (tick % STEP_ONE_IN == 0) {
                cluster.step(TICK_MS);
            } else {
                cluster.network().advance(TICK_MS);
            }
        }
    }

    /** Lets each writer end its open record, and compares the leader's log with the acknowledgements. */
    void check(String after) {
        long sinceMs = cluster.network().nowMs();
        writeUntil("all writers succeed", () -> writers.stream().allMatch(one -> one.hasSucceededSince(sinceMs)));
        cluster.run(300);
        SimulatedProcess leader = leader();
        Map<String, Long> copies = segmentsOf(leader).stream()
                .flatMap(segment -> leader.host.files().batches(segment).stream())
                .collect(Collectors.groupingBy(KeyedWriter::keyOf, Collectors.counting()));
        List<String> wrong = writers.stream()
                .flatMap(writer -> writer.acknowledgedKeys().stream())
                .filter(key -> copies.getOrDefault(key, 0L) != 1)
                .map(key -> key + (copies.containsKey(key) ? " is doubled" : " is lost"))
                .toList();
        assertThat(wrong).as("the acknowledged records after %s", after).isEmpty();
    }

    private void end() {
        writers.forEach(SimulatedClient::end);
        cluster.operator().deleteTopic(TOPIC);
        cluster.runUntil("the topic is deleted", PATIENCE_MS, () -> state() == null);
    }

    private List<Path> segmentsOf(SimulatedProcess node) {
        return node.host.files().segmentsIn(node.partition(id).log().folder());
    }

    private PartitionRegistration state() {
        return cluster.metadata().of(id);
    }

    private SimulatedProcess leader() {
        return cluster.running(state().leader()).orElseThrow();
    }
}
