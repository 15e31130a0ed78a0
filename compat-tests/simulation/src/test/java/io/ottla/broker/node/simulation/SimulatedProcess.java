package io.ottla.broker.node.simulation;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.node.InspectedNode;
import io.ottla.broker.node.RunningBroker;
import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.part.machine.Server;
import io.ottla.broker.schemas.SchemaService;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.DiskCall;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The process of a node in a {@link SimulatedCluster}, from its start to its end. To the node, it is the machine. */
final class SimulatedProcess implements Machine {
    private static final int WORK_AT_ONCE_MAX = 100_000;

    final int id;
    final SimulatedCluster cluster;
    final SimulatedHost host;
    private final SimulatedDisk disk;
    private final RandomGenerator random;
    private final ProcessThreads threads;
    private final InspectedNode node;
    private final List<SimulatedListener> listeners = new ArrayList<>();

    /** Null until the start is complete. */
    private RunningBroker started;

    private Throwable fatal;
    private boolean isStopping;
    private boolean hasStopped;
    private boolean isWorking;
    private long turnAtMs = Owner.NEVER;
    private long pausedUntilMs;
    private long heldUpMs;
    private long setBackMs;

    SimulatedProcess(SimulatedHost host, SimulatedCluster cluster) {
        this.id = host.id;
        this.host = host;
        this.cluster = cluster;
        this.disk = host.disk();
        this.random = new SplittableRandom(cluster.random().nextLong());
        this.threads = new ProcessThreads(this, cluster.plan(), random.nextInt(10) == 0 ? 16 : 1 + random.nextInt(4));
        this.node = new InspectedNode(host.settings(), this, cause -> fatal = cause);
        threads.main.begin(() -> started = node.start());
        wake();
    }

    // Turns.

    /** Gives the process a turn at once, since it may have new work. */
    void wake() {
        turnAt(steadyMs());
    }

    private void turnAt(long wantedMs) {
        long atMs = Math.max(wantedMs, pausedUntilMs);
        if (atMs < turnAtMs) {
            turnAtMs = atMs;
            cluster.network().later(atMs - steadyMs(), () -> {
                if (turnAtMs == atMs && !hasEnded()) {
                    turn();
                }
            });
        }
    }

    private void turn() {
        turnAtMs = Owner.NEVER;
        if (!isPaused()) {
            cluster.log().comesFrom(this);
            disk.setTime(nowMs());
            if (threads.isDiskSlow() || !cluster.metadata().isKnownTo(this)) {
                holdUpFor(0);
            }
            workWhileDue();
        }
        if (hasEnded() || hasStopped || fatal != null) {
            host.exited(hasEnded() ? Optional.empty() : Optional.ofNullable(fatal));
        } else {
            turnAt(threads.dueMs());
        }
    }

    private void workWhileDue() {
        for (int pieces = 0; work() && !hasEnded() && !hasStopped && fatal == null; pieces++) {
            if (pieces == WORK_AT_ONCE_MAX) {
                throw new AssertionError("node " + id + " works without end");
            }
            cluster.metadata().see(this);
            if (threads.hasTurnedShard()) {
                showToChecks();
            }
        }
    }

    /** The checks read the logs. A read first undoes a failed write, and may so meet the crash that is due. */
    private void showToChecks() {
        try {
            cluster.checks().see(this);
        } catch (SimulatedCrash crash) {
            fatal = crash;
        }
    }

    private boolean work() {
        isWorking = true;
        try {
            return threads.work();
        } catch (RuntimeException | SimulatedCrash thrown) {
            fatal = thrown;
            return false;
        } finally {
            isWorking = false;
        }
    }

    /** True while the node's own code runs, and not that of a check or a fault. */
    boolean isWorking() {
        return isWorking;
    }

    /** The last time at which a fault or outdated metadata gave the node a reason to let requests wait. */
    long heldUpMs() {
        return Math.max(heldUpMs, pausedUntilMs);
    }

    void holdUpFor(long ms) {
        heldUpMs = Math.max(heldUpMs, steadyMs() + ms);
    }

    // Its end, and faults.

    /** Begins a clean stop, if the start is complete. */
    void stop() {
        stopBy(RunningBroker::close);
    }

    /** Like {@link #stop}, with the grace period that a signal gives clients. */
    void stopGracefully() {
        stopBy(RunningBroker::closeGracefully);
    }

    private void stopBy(Consumer<RunningBroker> closing) {
        if (started != null && !isStopping) {
            cluster.log().trace("node " + id + " is told to stop");
            isStopping = true;
            threads.main.begin(() -> {
                closing.accept(started);
                hasStopped = true;
            });
            wake();
        }
    }

    boolean isStopping() {
        return isStopping;
    }

    boolean hasEnded() {
        return disk.isDead();
    }

    /** Tells the other ends of all connections that the process is gone. */
    void resetConnections() {
        listeners.forEach(SimulatedListener::reset);
    }

    boolean isPaused() {
        return steadyMs() < pausedUntilMs;
    }

    void pause(long ms) {
        pausedUntilMs = steadyMs() + ms;
    }

    /** Sets the time of day back, or forward if {@code ms} is negative. */
    void setClockBack(long ms) {
        setBackMs += ms;
        host.clock.noteSetAhead(-setBackMs);
    }

    void heal() {
        pausedUntilMs = Math.min(pausedUntilMs, steadyMs());
        threads.heal();
        wake();
    }

    // What clients and checks see.

    /** True while the broker takes requests. Before that, it may not know yet that a partition has a new leader. */
    boolean isServing() {
        return !hasEnded() && host.brokerPort.accepting().isPresent();
    }

    List<String> conditions() {
        return conditions(Set.of(), true);
    }

    List<String> conditions(Set<String> topics, boolean seesCluster) {
        return node.conditions(topics, seesCluster);
    }

    /** True if the node has a gauge of this name that is above 0. */
    boolean shows(String gauge) {
        return hasServed()
                && started.metrics().snapshot().stream()
                        .anyMatch(sample -> sample instanceof Sample.Level level
                                && level.name().name().equals(gauge)
                                && level.value() > 0);
    }

    long remoteCacheBytes() {
        return node.remoteCacheBytes();
    }

    SchemaService schemas() {
        return node.schemas();
    }

    boolean hasServed() {
        return started != null;
    }

    Optional<PartitionService> service() {
        return node.partitions();
    }

    /** The cluster as this broker knows it. Called while it serves. */
    ClusterImage image() {
        return service().orElseThrow().views().current().image();
    }

    /** The partition if it is open and belongs to this topic, else null. */
    Partition partition(PartitionId wanted) {
        TopicPartition name = wanted.name();
        Optional<PartitionService> service = service();
        Partition found = service.isEmpty()
                ? null
                : service.get().partitions().tableOf(name).online(name);
        return found != null && found.topicId().equals(wanted.topicId()) ? found : null;
    }

    /** Handles a client's request, if the broker lets clients in. */
    @SuppressWarnings("unchecked")
    <R extends ApiMessage> void handle(ApiKey api, int version, ApiMessage request, Consumer<R> to) {
        host.brokerPort
                .accepting()
                .ifPresent(listener -> listener.receive(
                        new SentRequest(to, api, version, request, response -> to.accept((R) response), () -> {})));
    }

    // The machine.

    @Override
    public SimulatedDisk disk() {
        return disk;
    }

    @Override
    public List<DiskCall> pendingDiskCalls() {
        return threads.pendingDiskCalls();
    }

    @Override
    public long nowMs() {
        return steadyMs() - setBackMs + host.clock.errorMs();
    }

    @Override
    public long steadyMs() {
        return cluster.network().nowMs();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public ObjectStore openStore(StoreSettings settings) {
        if (settings instanceof StoreSettings.S3) {
            return new SimulatedStore(cluster, id, threads::sleep, this::hasEnded);
        }
        return new FolderStore(cluster.bucketDisk, ((StoreSettings.Folder) settings).root(), random());
    }

    @Override
    public ProcessThreads threads() {
        return threads;
    }

    @Override
    public int segmentFilesMax() {
        return host.fileLimit.segmentFiles();
    }

    @Override
    public long pageCacheBytes() {
        return 1L << 30;
    }

    @Override
    public Server bind(
            List<ListenAddress> addresses, ServerSettings settings, Optional<Shards> shards, Metrics metrics) {
        boolean isTight = shards.isPresent() && cluster.plan().pace() == Pace.HURRIED;
        listeners.add(new SimulatedListener(
                this,
                shards.isPresent() ? host.brokerPort : host.quorumPort,
                addresses,
                isTight ? ReceivedRequests.LITTLE_MEMORY_BYTES : Integer.MAX_VALUE));
        return listeners.getLast();
    }
}
