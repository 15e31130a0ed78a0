package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.cli.backup.save.Backup;
import io.ottla.broker.cli.mirror.MirrorCluster;
import io.ottla.broker.cli.mirror.MirrorStart;
import io.ottla.broker.cli.mirror.Promotion;
import io.ottla.broker.cli.restore.point.Wish;
import io.ottla.broker.cli.restore.tier.RemoteRestore;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.wire.api.ApiKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Takes an awkward cluster to a second one with other defaults and lower limits, along one of three ways. */
final class Journey implements AutoCloseable {

    private static final String TOPIC = TieredPlan.TOPIC;

    /** The offsets of the group "wide" in all partitions do not fit into one batch of the second cluster. */
    private static final int PARTITIONS = 8;

    private static final String LONG_NOTE = "x".repeat(30_000);

    private static final int RECORDS = 6;
    private static final int PATIENCE_MS = 20_000;
    private static final ConfigResource QUEUE = new ConfigResource(ConfigResource.Type.GROUP, "queue");

    private static final String OF_BOTH = """
            rsm.config.storage.s3.bucket.name=simulated
            remote.log.manager.task.interval.ms=100
            offset.metadata.max.bytes=30000
            offsets.topic.replication.factor=2
            """;
    private static final String OF_SOURCE = """
            message.max.bytes=2000000
            log.message.timestamp.type=LogAppendTime
            log.cleaner.delete.retention.ms=90000000
            log.retention.bytes=5000000
            """;

    /** A line for each broker of the source, so that no two agree on all defaults. */
    private static final List<String> TYPOS =
            List.of("message.max.bytes=200000", "log.cleaner.delete.retention.ms=9000000", "");

    private static final String OF_TARGET = """
            ottla.mirror.old.bootstrap.servers=host1:9092
            message.max.bytes=150000
            unclean.leader.election.enable=true
            group.share.max.record.lock.duration.ms=30000
            """;

    private final SimulatedCluster source = new SimulatedCluster(
            new ClusterPlan(
                    Pace.HURRIED,
                    3,
                    2,
                    Set.of(ClusterPlan.Trait.FLUSHES),
                    id -> OF_BOTH + OF_SOURCE + TYPOS.get(id - 1)),
            new SplittableRandom(1));
    private final SimulatedCluster target =
            new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 3, 1, Set.of(), id -> OF_BOTH + OF_TARGET), source);

    /**
     * The state of the second cluster.
     *
     * @param facts the settings that hold for the topic and for a group, and the topic's size and groups
     * @param told the output of the commands
     */
    record Arrival(Map<String, String> facts, String told) {}

    /** @param isCordoned true to leave the second cluster only two brokers for replicas */
    static Arrival along(Way way, boolean isCordoned) {
        try (Journey journey = new Journey()) {
            journey.fillSource();
            journey.startTarget(isCordoned);
            String told = switch (way) {
                case MIRROR -> journey.mirror();
                case BACKUP -> journey.backUp();
                case BUCKET -> journey.restoreBucket();
            };
            return new Arrival(journey.facts(), told);
        }
    }

    private void fillSource() {
        source.log().expectFindings();
        source.start();
        source.run(300);
        source.operator()
                .createTopic(
                        TOPIC,
                        PARTITIONS,
                        3,
                        Map.of(
                                TieredPlan.ENABLE,
                                "true",
                                "internal.segment.bytes",
                                "1500",
                                "segment.ms",
                                "9000000",
                                "leader.replication.throttled.replicas",
                                "0:1"));
        source.operator().configure(QUEUE, "share.isolation.level", "read_committed");
        source.operator().configure(QUEUE, "share.record.lock.duration.ms", "60000");
        source.run(300);
        var topic = source.metadata().image().topics().topic(TOPIC);
        SimulatedProcess leader = source.running(topic.partition(0).leader()).orElseThrow();
        for (int i = 0; i < RECORDS; i++) {
            var batch = Records.records(Records.builder(leader.steadyMs(), "v".repeat(800)));
            leader.handle(ApiKey.PRODUCE, 11, Requests.produceRequest(1, TOPIC, 0, batch), answer -> {});
            source.run(20);
        }
        commit("billing", new GroupOffsets.Offset(new TopicPartition(TOPIC, 0), topic.id(), 2, "note"));
        for (int i = 0; i < PARTITIONS; i++) {
            commit("wide", new GroupOffsets.Offset(new TopicPartition(TOPIC, i), topic.id(), 0, LONG_NOTE));
        }
        source.run(500);
    }

    private void commit(String group, GroupOffsets.Offset offset) {
        ask(
                source,
                brokers -> offsetsOf(brokers, group)
                        .store(List.of(offset))
                        .partitions()
                        .getFirst()
                        .orThrow(Reply::reason));
    }

    private void startTarget(boolean isCordoned) {
        source.bucket().below("").forEach(target.bucket()::put);
        target.start();
        if (isCordoned) {
            target.operator().configure(ConfigResource.broker(3), "cordoned.log.dirs", "*");
        }
        target.run(500);
    }

    private String mirror() {
        var choice = new MirrorChoice(
                Optional.of(".*"), MirrorChoice.ALL_GROUPS, false, OptionalLong.empty(), Optional.empty());
        return run(target, (command, out) -> {
            var cluster = new MirrorCluster(command, command);
            new MirrorStart(cluster, SimulatedSites.NAME, out).run(choice, false);
            command.sleep(6_000);
            new Promotion(cluster, new Promotion.Order(SimulatedSites.NAME, Set.of(), Set.of()), out).now();
        });
    }

    private String backUp() {
        try (var saving = new BackupCommands(source);
                var restoring = new BackupCommands(target)) {
            saving.create(Backup.Order.ALL);
            source.runUntil("the point is saved", PATIENCE_MS, saving::isIdle);
            source.bucket().below("backups/").forEach(target.bucket()::put);
            restoring.restore(new Wish(Map.of(), name -> false, Optional.empty(), Set.of(), Set.of()));
            target.runUntil("the point is restored", PATIENCE_MS, restoring::isIdle);
            return saving.output() + "\n" + restoring.output();
        }
    }

    private String restoreBucket() {
        return run(target, (command, out) -> {
            var bucket = new Bucket(new SimulatedStore(target, 0, command::sleep, () -> false), new RemoteKeys(""));
            new RemoteRestore(bucket, command, command, target.random(), out)
                    .run(new RemoteRestore.Order(List.of(), false, false, Set.of("topic")))
                    .forEach(out);
        });
    }

    private Map<String, String> facts() {
        target.run(300);
        Map<String, String> facts =
                new TreeMap<>(target.metadata().image().configs().of(QUEUE));
        var topic = target.metadata().image().topics().topic(TOPIC);
        if (topic == null) {
            return facts;
        }
        facts.put("partitions", Integer.toString(topic.partitions().size()));
        facts.put("replicas", Integer.toString(topic.partition(0).replicas().size()));
        var first = new TopicPartition(TOPIC, 0);
        var led = Map.of(topic.partition(0).leader(), List.of(first));
        facts.put(
                "records",
                String.valueOf(ask(target, brokers -> PartitionReads.offsets(brokers, led, PartitionReads.LATEST))
                        .get(first)));
        facts.putAll(ask(target, brokers -> Configs.withSynonyms(brokers, ConfigResource.topic(TOPIC)))
                .value()
                .values());
        for (String group : List.of("billing", "wide")) {
            var offsets =
                    ask(target, brokers -> offsetsOf(brokers, group).read(false).orThrow(Reply::reason));
            facts.put(
                    "group " + group,
                    offsets.stream()
                            .map(each -> each.next() + each.metadata().replace(LONG_NOTE, "x"))
                            .collect(Collectors.joining()));
        }
        return facts;
    }

    private static GroupOffsets offsetsOf(BrokerCalls brokers, String group) throws IOException {
        return new GroupOffsets(brokers, Groups.coordinatorOf(brokers, group).orThrow(Reply::reason), group, false);
    }

    private static <R> R ask(SimulatedCluster cluster, BrokerCalls.Question<R> question) {
        List<R> answers = new ArrayList<>();
        String told = run(cluster, (command, out) -> {
            Topics.none(command);
            answers.add(new Patience(command, PATIENCE_MS).ask(() -> question.ask(command)));
            out.accept("answered");
        });
        assertThat(answers).as(told).hasSize(1);
        return answers.getFirst();
    }

    private static String run(SimulatedCluster cluster, SimulatedCommand.Program program) {
        SimulatedCommand command = new SimulatedCommand(cluster, program);
        String last = command.result();
        return command.output() + "\n" + last;
    }

    @Override
    public void close() {
        source.close();
    }
}
