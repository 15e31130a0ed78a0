package io.ottla.broker.data.follow;

import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.control.link.InSyncCommands;
import io.ottla.broker.control.membership.DirectoryReports;
import io.ottla.broker.control.membership.Introduction;
import io.ottla.broker.control.membership.Membership;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.data.logs.ReplicaMoves;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The process of a broker in a {@link SimulatedCluster}, from its start to its end. This class connects the broker's
 * parts, as {@code BrokerRole} does in a real broker. The process runs only during {@link #turn}.
 */
final class SimulatedMember {
    /** The message of the exceptions that a failed data folder throws. */
    static final String DISK_FAILED = "the simulated disk has failed";

    private static final int HEARTBEAT_MS = 60;
    private static final int REQUEST_TIMEOUT_MS = 150;
    private static final int SENDING_MAX_MS = 3;

    final int id;
    final SimulatedBroker broker;

    private final SimulatedNetwork network;
    private final SimulatedController controller;
    private final Random random;
    private final SimulatedServer server;
    private final Membership membership;
    private final DirectoryReports directories;
    private final CompletableFuture<Void> joined;
    private CompletableFuture<Void> left = new CompletableFuture<>();
    private final ReceivedRequests requests = new ReceivedRequests();
    /** The number of records of the metadata log that the broker has read. */
    private int read;

    private int failedDirsTold;
    private long learnsAtMs;
    private long pausedUntilMs;
    private long diskWaitsUntilMs;
    private boolean takesTurn;
    private boolean ended;

    SimulatedMember(SimulatedDisk disk, SimulatedBroker.Setup setup, SimulatedCluster cluster) {
        this.id = setup.nodeId();
        this.network = cluster.network();
        this.controller = cluster.controller();
        this.random = setup.random();
        this.read = controller.log().size();
        this.broker = SimulatedBroker.join(disk, setup, controller.image(), controller.deletedTopics());
        if (broker.opened.isCompletedExceptionally()) {
            throw new IllegalStateException("broker " + id + " cannot start", broker.opened.exceptionNow());
        }
        BrokerCommands commands = BrokerCommands.to(new ControllerConnection(this, network, controller));
        SimulatedConnections connections = new SimulatedConnections(this, cluster);
        OtherBrokers others = new OtherBrokers(
                id, SimulatedBroker.LISTENER, this::image, connections, connections, REQUEST_TIMEOUT_MS);
        this.server = new SimulatedServer(broker, others, cluster::nextProducerId, random);
        broker.service.partitions().changeInSyncThrough(new InSyncCommands(commands, id, this::brokerEpoch));
        FollowSettings settings = new FollowSettings(id, 50, 1, 10 << 20, 1_000, 40, REQUEST_TIMEOUT_MS);
        new CopiedPartitions(
                        () -> new SimulatedConnections(this, cluster),
                        others::addressOf,
                        settings,
                        this::brokerEpoch,
                        new CopyThrottle(broker.service.views()::current))
                .start(broker.service.partitions(), broker.service::storeRecoveryPoint);

        Shard first = broker.shards.all().getFirst();
        this.directories = new DirectoryReports(first, commands, id, this::brokerEpoch);
        this.membership = new Membership(
                first,
                new KnownMetadata(this::image),
                commands,
                introduction(),
                broker.service::cordonedDirs,
                HEARTBEAT_MS);
        this.joined = membership.join(broker.opened);
        CompletableFuture<Void> unused = joined.thenRun(this::letClientsIn);
    }

    private Introduction introduction() {
        return new Introduction(
                id,
                broker.incarnationId,
                List.of(new ListenerEndpoint(
                        SimulatedBroker.LISTENER, SimulatedConnections.hostOf(id), 9092, (short) 0)),
                new TreeMap<>(FeaturePolicy.CURRENT.supported()),
                Optional.empty(),
                broker.logDirs,
                broker.cleanShutdownEpoch);
    }

    private void letClientsIn() {
        server.begin();
        broker.service.reportMisplaced(directories::report);
    }

    private long brokerEpoch() {
        return membership == null ? -1 : membership.epoch();
    }

    /** True once the broker takes requests. Before that, it may not know yet that a partition has a new leader. */
    boolean isServing() {
        return joined.isDone();
    }

    /** Asks the controller for a controlled shutdown. */
    void leave() {
        server.stopGroups();
        left = membership.leave();
    }

    /** True if the broker has asked to leave, and may stop now. */
    boolean mayStop() {
        return left.isDone();
    }

    /** Stops the process cleanly. */
    void stop() {
        server.stop();
        broker.stop(brokerEpoch());
    }

    /** True after the process has died or stopped. */
    boolean hasEnded() {
        return ended;
    }

    /** Ends the process, and returns its disk. A power loss may destroy data that was written but not forced. */
    SimulatedDisk end(boolean losesPower) {
        ended = true;
        SimulatedDisk left = losesPower ? broker.disk.afterPowerLoss() : broker.disk.afterKill();
        for (LogDir failed : broker.failures.dirs) {
            RepairedDir.removeDoubles(left, failed.path());
        }
        return left;
    }

    // The cluster's metadata.

    /** Reads the metadata log to its end, and applies all of it as one change. */
    private void learn() {
        List<ApiMessage> log = controller.log();
        if (read < log.size() && network.isOpen(SimulatedNetwork.CONTROLLER, id)) {
            log.subList(read, log.size()).forEach(broker::apply);
            read = log.size();
            broker.appliedTo(controller.image().applied());
            broker.publishWithoutSettling();
        }
    }

    /** The cluster as this broker knows it. */
    ClusterImage image() {
        return broker.service.views().current().image();
    }

    private void reportFailedDirs() {
        if (failedDirsTold < broker.failures.dirs.size()) {
            Uuid failed = broker.failures.dirs.get(failedDirsTold++).id();
            directories.report(List.copyOf(broker.failures.reported));
            broker.failures.reported.clear();
            directories.whenTaken(() -> membership.logDirFailed(failed));
        }
    }

    // Faults.

    void pause(long ms) {
        pausedUntilMs = network.nowMs() + ms;
    }

    /** Delays all work that needs the disk, except for appends to logs. */
    void slowDisk(long ms) {
        diskWaitsUntilMs = network.nowMs() + ms;
    }

    /** Makes a data folder fail for the broker until its next start. The test itself can still read the folder. */
    void failDir() {
        Path dir = SimulatedBroker.DIRS.get(random.nextInt(SimulatedBroker.DIRS.size()));
        broker.disk.inject((operation, path) ->
                takesTurn && path.startsWith(dir) ? Optional.of(new IOException(DISK_FAILED)) : Optional.empty());
    }

    /** Orders each replica to a random data folder. Some replicas are there already. */
    void moveReplicas() {
        List<ReplicaMoves.Order> orders = new ArrayList<>();
        for (TopicImage topic : controller.image().topics().all()) {
            for (int partition : topic.partitions().keySet()) {
                Path to = SimulatedBroker.DIRS.get(random.nextInt(SimulatedBroker.DIRS.size()));
                orders.add(new ReplicaMoves.Order(new TopicPartition(topic.name(), partition), to.toString()));
            }
        }
        broker.service.moves().order(orders, codes -> {});
    }

    /** True if a data folder has failed. The broker can use it again after its next start. */
    boolean lacksDir() {
        return !broker.failures.dirs.isEmpty();
    }

    /** True if all data folders have failed. The process then ends. */
    boolean lacksAllDirs() {
        return broker.failures.last.isPresent();
    }

    /** Sets the time of day back, or forward if {@code ms} is negative. */
    void setClockBack(long ms) {
        broker.setClocksBack(ms);
    }

    void slowMetadata(long ms) {
        learnsAtMs = network.nowMs() + ms;
    }

    void heal() {
        pausedUntilMs = 0;
        diskWaitsUntilMs = 0;
        learnsAtMs = 0;
        broker.disk.heal();
        broker.disk.limitSpace(Long.MAX_VALUE);
        broker.disk.crashIn(Long.MAX_VALUE);
    }

    // Turns and requests.

    /** Runs what is due, unless the process is paused. */
    void turn() {
        if (network.nowMs() >= pausedUntilMs) {
            takesTurn = true;
            run();
            takesTurn = false;
        }
    }

    private void run() {
        broker.setTime(network.nowMs());
        if (learnsAtMs <= network.nowMs()) {
            learn();
            learnsAtMs = network.nowMs() + random.nextInt(30);
        }
        boolean diskWorks = network.nowMs() >= diskWaitsUntilMs;
        if (diskWorks) {
            broker.settle();
        } else {
            broker.turnShards();
        }
        reportFailedDirs();
        requests.turn(diskWorks && read == controller.log().size());
    }

    /** Passes on a response. Records are read from their files a little later, as by sendfile. */
    private <R extends ApiMessage> void tell(R response, Consumer<R> to) {
        if (response instanceof FetchResponse fetched) {
            network.later(random.nextInt(SENDING_MAX_MS), () -> {
                if (!ended && SentRecords.read(fetched)) {
                    to.accept(response);
                }
            });
        } else {
            to.accept(response);
        }
    }

    /** Handles a request, if the broker lets clients in. The answer comes after one of the next turns. */
    @SuppressWarnings("unchecked")
    <R extends ApiMessage> void handle(ApiKey api, int version, ApiMessage request, Consumer<R> to) {
        if (api == ApiKey.API_VERSIONS) {
            // A follower sends this request when its fetch should stop waiting for records.
            requests.nextArrives();
        } else if (!ended && isServing()) {
            ApiHandler<ApiMessage, R> handler = (ApiHandler<ApiMessage, R>) server.handler(api);
            requests.add(request, () -> broker.send(handler, version, request), response -> tell(response, to));
        }
    }

    /** The partition if it is open and belongs to this topic, else null. */
    Partition partition(PartitionId wanted) {
        Partition found = broker.partition(wanted.topic(), wanted.partition());
        return found != null && found.topicId().equals(wanted.topicId()) ? found : null;
    }
}
