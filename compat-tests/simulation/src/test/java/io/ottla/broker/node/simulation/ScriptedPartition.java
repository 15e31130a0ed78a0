package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.ReplicaMoves;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.repair.HoleReport;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** A partition on the nodes 1, 2 and 3 of its own cluster. The test writes each batch, and checks the logs itself. */
final class ScriptedPartition implements AutoCloseable {
    static final List<Integer> ALL = List.of(1, 2, 3);

    private static final int PATIENCE_MS = 90_000;
    private static final byte READ_COMMITTED = 1;

    /** Three such records fill a segment. */
    private static final int VALUE_BYTES = 400;

    final SimulatedCluster cluster;
    private int index;

    ScriptedPartition(long seed) {
        this(seed, node -> "");
    }

    /** @param more returns further lines for the settings of a node */
    ScriptedPartition(long seed, IntFunction<String> more) {
        this(seed, ClusterPlan.Trait.SEVERAL_FOLDERS, more);
    }

    ScriptedPartition(long seed, ClusterPlan.Trait trait, IntFunction<String> more) {
        ClusterPlan plan = new ClusterPlan(Pace.USUAL, 3, 2, Set.of(trait), more);
        cluster = new SimulatedCluster(plan, new SplittableRandom(seed));
        cluster.found();
        cluster.clients().stopWriting();
        cluster.operator().deleteTopic(ClusterClients.PLAIN);
        create(ALL);
    }

    /** Takes the topic of a cluster that runs already, and must not be closed. */
    ScriptedPartition(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Another partition of the same topic, which must not be closed. */
    ScriptedPartition sibling(int partition) {
        ScriptedPartition sibling = new ScriptedPartition(cluster);
        sibling.index = partition;
        return sibling;
    }

    /** Creates the topic, in the place of an earlier one. */
    void create(List<Integer> replicas) {
        cluster.operator().deleteTopic(KeyedWriter.TOPIC);
        cluster.operator().createTopic(KeyedWriter.TOPIC, replicas);
        cluster.run(1_000);
    }

    PartitionId id() {
        return cluster.metadata().partitions().stream()
                .filter(id -> id.topic().equals(KeyedWriter.TOPIC) && id.partition() == index)
                .findFirst()
                .orElseThrow();
    }

    PartitionRegistration state() {
        return cluster.metadata().of(id());
    }

    void configure(String key, String value) {
        cluster.operator().configure(KeyedWriter.TOPIC, key, value);
        cluster.run(200);
    }

    SimulatedProcess node(int node) {
        return cluster.running(node).orElseThrow();
    }

    PartitionLog log(int node) {
        return node(node).partition(id()).log();
    }

    StoredFiles files(int node) {
        return cluster.host(node).files();
    }

    List<Path> segments(int node) {
        return cluster.plan().logDirs().stream()
                .flatMap(dir -> files(node).segmentsIn(dir.resolve(id().folderName())).stream())
                .toList();
    }

    /** The offsets of the intact batches with records in a node's segments. */
    List<Long> offsets(int node) {
        return segments(node).stream()
                .flatMap(segment -> files(node).batches(segment).stream())
                .filter(batch -> batch.recordCount() > 0)
                .map(RecordBatch::baseOffset)
                .toList();
    }

    /** Changes the leader's log on its shard, and leaves the followers a moment. */
    void onLeader(Consumer<PartitionLog> change) {
        await(
                "a node leads",
                () -> state().hasLeader()
                        && isOpen(state().leader())
                        && node(state().leader()).partition(id()).leadership().leads());
        SimulatedProcess leader = node(state().leader());
        ShardWiring wiring = leader.service().orElseThrow().partitions().wiringOf(id().name());
        wiring.shard().sendEvenIfFull(turn -> {
            Partition partition = leader.partition(id());
            change.accept(partition.log());
            wiring.burst().touch(partition, turn);
        });
        leader.wake();
        cluster.run(30);
    }

    void append(BatchBuilder batch) {
        onLeader(log -> {
            int epoch = log.epochs().latest().orElseThrow();
            ByteBuffer stamped =
                    batch.build().putLong(0, log.logEndOffset()).putInt(RecordBatch.LENGTH_PREFIX_SIZE, epoch);
            log.stage(stamped, AppendOrigin.REPLICATION, epoch, nowMs());
        });
    }

    long nowMs() {
        return cluster.network().nowMs();
    }

    BatchBuilder batch(String key) {
        return new BatchBuilder().append(nowMs(), Records.bytes(key), new byte[VALUE_BYTES]);
    }

    BatchBuilder tombstone(String key) {
        return new BatchBuilder().append(nowMs(), Records.bytes(key), null);
    }

    /** The marker has the next epoch. Otherwise, it would stay for as long as the log knows the producer. */
    BatchBuilder abort(long producerId) {
        return marker(producerId, 1, false);
    }

    BatchBuilder marker(long producerId, int epoch, boolean commits) {
        TransactionMarker marker = new TransactionMarker(commits, 0);
        return new BatchBuilder()
                .producer(producerId, (short) epoch, -1)
                .transactional()
                .control()
                .append(nowMs(), marker.key(), marker.value());
    }

    /** The keys that have a value in a node's log. */
    Set<String> keys(int node) {
        return KeyedWriter.values(files(node), log(node).folder(), 0).keySet();
    }

    /** Appends batches whose keys all differ. */
    void fill(int batches) {
        for (int i = 0; i < batches; i++) {
            append(batch("at " + nowMs()));
        }
    }

    /** Fetches from a node as a consumer with {@code read_committed}. */
    FetchResponse.PartitionData read(int node, long offset) {
        List<FetchResponse> answers = fetch(node, offset);
        await("the fetch is answered", () -> !answers.isEmpty());
        return Requests.only(answers.getFirst());
    }

    /** Like {@link #read}, but empty if the node closes the connection. */
    Optional<FetchResponse.PartitionData> tryToRead(int node, long offset) {
        List<FetchResponse> answers = fetch(node, offset);
        for (int waitedMs = 0; answers.isEmpty() && waitedMs < 1_000; waitedMs += 50) {
            cluster.run(50);
        }
        return answers.stream().findFirst().map(Requests::only);
    }

    /** Returns the list that gets the response. */
    private List<FetchResponse> fetch(int node, long offset) {
        FetchRequest request = Requests.fetchRequest(KeyedWriter.TOPIC, Requests.at(index, offset))
                .isolationLevel(READ_COMMITTED)
                .minBytes(1)
                .maxWaitMs(500);
        List<FetchResponse> answers = new ArrayList<>();
        node(node).<FetchResponse>handle(ApiKey.FETCH, Requests.FETCH, request, answers::add);
        return answers;
    }

    /** Damages the first batch of a segment, or undoes that. */
    void flip(int node, int segment) {
        flip(node, segment, 0);
    }

    /** Damages one of a segment's batches, which must have the same size. */
    void flip(int node, int segment, int batch) {
        cluster.log().expectFindings();
        long position = (long) batch * batch("at " + nowMs()).build().remaining();
        files(node).flipBit(segments(node).get(segment), Byte.SIZE * (position + RecordBatch.HEADER_SIZE + 30));
    }

    /**
     * Appends two batches, which must begin a segment. The node restarts with damage in the first, and so never learns of its
     * producer. The repair must then read the producers again.
     */
    void hideProducer(int node) {
        append(batch("at " + nowMs()).producer(1L << 41, (short) 0, 0));
        fill(1);
        cluster.host(node).kill();
        flip(node, segments(node).size() - 1);
        start(node);
    }

    /** Leaves a node no room for repaired segments, until its disk is healed. */
    void blockRepairs(int node) {
        cluster.host(node)
                .disk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.WRITE
                                && path.toString().endsWith(".cleaned")
                        ? Optional.of(new DiskFullException(path, null))
                        : Optional.empty());
    }

    /** Like {@link #blockRepairs}, but the segment at offset 0 can be written. */
    void blockLaterRepairs(int node) {
        cluster.host(node)
                .disk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.WRITE
                                && path.toString().matches(".*[1-9]0*\\.log\\.cleaned")
                        ? Optional.of(new DiskFullException(path, null))
                        : Optional.empty());
    }

    /** Asks the leader until it answers. Returns the holes that it has found. */
    HoleReport giveUp(OffsetRange... wanted) {
        List<HoleReport> reports = new ArrayList<>();
        await("a leader has asked the replicas", () -> {
            cluster.operator().giveUp(id(), List.of(wanted), reports::add);
            cluster.run(300);
            reports.removeIf(report -> report.refusal().isPresent());
            return !reports.isEmpty();
        });
        return reports.getFirst();
    }

    void lose(int node, int segment) {
        cluster.log().expectFindings();
        files(node).delete(segments(node).get(segment));
    }

    void restart(int node, Runnable meanwhile) {
        node(node).stop();
        await("the node has stopped", () -> cluster.running(node).isEmpty());
        meanwhile.run();
        start(node);
    }

    void start(int node) {
        cluster.host(node).start();
        await("the log is open", () -> isOpen(node));
    }

    private boolean isOpen(int node) {
        return cluster.running(node)
                .filter(SimulatedProcess::isServing)
                .map(one -> one.partition(id()))
                .isPresent();
    }

    /** Orders a replica to its node's other data folder, and returns that. */
    Path move(int node) {
        List<Path> dirs = cluster.plan().logDirs();
        Path target = dirs.get(1 - dirs.indexOf(log(node).folder().getParent()));
        node(node)
                .service()
                .orElseThrow()
                .moves()
                .order(List.of(new ReplicaMoves.Order(id().name(), target.toString())), codes -> {});
        node(node).wake();
        return target;
    }

    void await(String what, BooleanSupplier condition) {
        cluster.runUntil(what, PATIENCE_MS, condition);
    }

    /** Looks often, since a repair takes only a moment. */
    void awaitDamage(int node) {
        long endMs = nowMs() + PATIENCE_MS;
        while (!log(node).health().isDamaged()) {
            assertThat(nowMs()).as("the time until the damage is found").isLessThan(endMs);
            cluster.run(100);
        }
    }

    /** The offset up to which a node has rebuilt its log; -1 without a rebuild. */
    long rebuiltOffset(int node) {
        return log(node).health().rebuild().map(Rebuild::nextOffset).orElse(-1L);
    }

    void awaitSound() {
        await(
                "all replicas are sound",
                () -> ALL.stream()
                        .allMatch(node -> isOpen(node)
                                && state().isr().contains(node)
                                && log(node).repairs().due().isEmpty()
                                && !log(node).cuts().awaitsRepair()));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
