package io.ottla.broker.node.simulation;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.FormatSettings;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.node.format.FirstVoters;
import io.ottla.broker.node.format.FolderFormat;
import io.ottla.broker.node.format.FormatOptions;
import io.ottla.broker.node.format.InitialController;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The shape of a simulated cluster. The first three nodes are the voters, and all nodes are brokers.
 *
 * @param minInSync {@code min.insync.replicas}
 * @param more returns further lines for the settings of a node
 */
record ClusterPlan(Pace pace, int nodes, int minInSync, Set<Trait> traits, IntFunction<String> more) {
    /** Leaves {@code min.insync.replicas} to the default. */
    static final int NOT_SET = 0;

    static final int VOTERS = 3;
    static final String CLUSTER_ID = new Uuid(7, 7).toString();
    static final String HOST = "host";
    static final int BROKER_PORT = 9092;
    private static final int QUORUM_PORT = 9093;

    /** Settings by their text, since reading them would take longer than a simulated start. */
    private static final Map<String, NodeConfig> READ = new ConcurrentHashMap<>();

    /** A way in which a cluster differs from the usual one. */
    enum Trait {
        /** Each record is on the disks before it counts as copied. */
        FLUSHES(4),
        /** As in Kafka, acks=all does not wait for the leader's fsync. */
        NO_WAIT_FOR_DISK(5),
        /** Two data folders, and a third for the metadata. */
        SEVERAL_FOLDERS(2),
        /** The voters are in the settings. So an emptied folder gets a new id, and not its old one. */
        STATIC_VOTERS(3),
        /** Elections know no eligible leader replicas. */
        NO_ELR(8),
        /** One broker registers as Kafka's do, without Ottla's own features. */
        KAFKA_PEER(8),
        /** Clients also write transactions and commit offsets. */
        COORDINATORS(4),
        /** Compaction or retention keeps one topic short. */
        SHORT_TOPIC(3),
        /** Node 1 has the disk of Windows or macOS, whose names ignore case. */
        NO_CASE(4);

        private final int oneIn;

        Trait(int oneIn) {
            this.oneIn = oneIn;
        }
    }

    ClusterPlan(Pace pace, int nodes, int minInSync, Set<Trait> traits) {
        this(pace, nodes, minInSync, traits, id -> "");
    }

    static ClusterPlan random(Pace pace, RandomGenerator random) {
        Set<Trait> traits = EnumSet.allOf(Trait.class);
        traits.removeIf(trait -> random.nextInt(trait.oneIn) != 0);
        return pace == Pace.USUAL
                ? new ClusterPlan(pace, VOTERS, 2, traits)
                : new ClusterPlan(pace, random.nextInt(5) == 0 ? 5 : VOTERS, 1 + random.nextInt(2), traits);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** True if each committed record is on some disk, so that no power failure alone may lose it. */
    boolean commitsOnDisk() {
        return has(Trait.FLUSHES) || !has(Trait.NO_WAIT_FOR_DISK);
    }

    /** False if elections are as in Kafka. */
    boolean comparesLogs() {
        return !has(Trait.NO_ELR) && !has(Trait.KAFKA_PEER);
    }

    private boolean isSecondSite() {
        return more.apply(1).contains(OttlaConfigKeys.OF_MIRRORS + SimulatedSites.NAME);
    }

    private String clusterId() {
        return isSecondSite() ? new Uuid(8, 8).toString() : CLUSTER_ID;
    }

    boolean passesForKafka(int id) {
        return has(Trait.KAFKA_PEER) && id == 1;
    }

    boolean ignoresCase(int id) {
        return has(Trait.NO_CASE) && id == 1;
    }

    List<Path> logDirs() {
        return SimulatedBroker.DIRS.subList(0, has(Trait.SEVERAL_FOLDERS) ? 2 : 1);
    }

    Path metadataDir() {
        return has(Trait.SEVERAL_FOLDERS)
                ? Path.of("/data/metadata")
                : logDirs().getFirst();
    }

    Path metadataLog() {
        return metadataDir().resolve("__cluster_metadata-0");
    }

    /** @param added a line that overrides all others, or nothing */
    NodeConfig settings(int id, String added) {
        String clients = "listeners=PLAINTEXT://" + HOST + id + ":" + BROKER_PORT;
        String text = String.join(
                "\n",
                "node.id=" + id,
                id <= VOTERS ? "process.roles=broker,controller" : "process.roles=broker",
                id <= VOTERS ? clients + ",CONTROLLER://" + quorumAddress(id) : clients,
                "controller.listener.names=CONTROLLER",
                has(Trait.STATIC_VOTERS)
                        ? "controller.quorum.voters=" + voters(voter -> voter + "@" + quorumAddress(voter))
                        : "controller.quorum.bootstrap.servers="
                                + voters(voter -> quorumAddress(voter).toString()),
                "log.dirs=" + logDirs().stream().map(Path::toString).collect(Collectors.joining(",")),
                "metadata.log.dir=" + metadataDir(),
                minInSync == NOT_SET ? "" : "min.insync.replicas=" + minInSync,
                "log.flush.interval.messages=" + (has(Trait.FLUSHES) ? 1 : Long.MAX_VALUE),
                has(Trait.NO_WAIT_FOR_DISK) ? OttlaConfigKeys.ACKS_ALL_FLUSH + "=false" : "",
                // Only a clock that is a year ahead reaches this.
                "log.retention.ms=" + HostClock.YEAR_MS / 2,
                "log.retention.check.interval.ms=" + pace.requestTimeoutMs,
                "log.cleaner.backoff.ms=" + pace.requestTimeoutMs,
                "log.cleaner.io.buffer.size=20000",
                "log.cleaner.dedupe.buffer.size=1100000",
                "log.segment.delete.delay.ms=100",
                "replica.fetch.max.bytes=1000",
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1",
                "share.coordinator.state.topic.num.partitions=2",
                "group.share.min.record.lock.duration.ms=1000",
                pace.settings + more.apply(id),
                added);
        return READ.computeIfAbsent(text, ClusterPlan::read);
    }

    private static NodeConfig read(String text) {
        return NodeConfigs.builder(text.lines()
                        .filter(line -> !line.isEmpty())
                        .map(line -> line.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (earlier, later) -> later)))
                .build();
    }

    private static Endpoint quorumAddress(int id) {
        return new Endpoint(HOST + id, QUORUM_PORT);
    }

    private String voters(IntFunction<String> text) {
        return IntStream.rangeClosed(1, Math.min(nodes, VOTERS)).mapToObj(text).collect(Collectors.joining(","));
    }

    void format(int id, Disk disk, RandomGenerator random, long nowMs) {
        FirstVoters voters = has(Trait.STATIC_VOTERS) || id > VOTERS
                ? new FirstVoters.BySettings()
                : new FirstVoters.Listed(InitialController.parse(
                        voters(voter -> voter + "@" + quorumAddress(voter) + ":" + new Uuid(1, voter))));
        Map<String, String> features = Map.of("eligible.leader.replicas.version", has(Trait.NO_ELR) ? "0" : "1");
        FormatOptions options = new FormatOptions(metadataDir(), clusterId(), voters, features, Optional.empty(), true);
        FormatSettings node = new FormatSettings(
                id,
                true,
                id <= VOTERS,
                has(Trait.STATIC_VOTERS),
                "CONTROLLER",
                quorumAddress(id),
                logDirs(),
                metadataDir(),
                List.of());
        try {
            new FolderFormat(options, node, random).run(disk, nowMs, line -> {});
        } catch (DataFolderException | IOException refused) {
            throw new AssertionError("node " + id + " cannot be formatted: " + refused, refused);
        }
    }
}
