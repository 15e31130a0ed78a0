package io.ottla.bench.wide;

import io.ottla.bench.proc.ProcessUsage;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.DeleteTopicsRequest;
import io.ottla.wire.message.DeleteTopicsResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three processes that are only controllers, each with a heap of 1 GB, and their {@link StandIn}s. */
final class StandInCluster implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String CLUSTER_ID = "d2lkZS1jbHVzdGVyLWlkMA";
    private static final int FIRST_BROKER = 102;
    private static final int CREATE_TOPICS_VERSION = 7;
    private static final int DELETE_TOPICS_VERSION = 5;
    private static final int TOPIC_PARTITIONS = 50;
    private static final int TOPICS_AT_ONCE = 20;

    private final ProcessCluster controllers;
    private final LogWatch log;
    private final List<StandIn> brokers = new ArrayList<>();

    StandInCluster(TargetKind kind, Path folder) {
        controllers = ProcessCluster.in(folder)
                .kind(kind)
                .quorum(Quorum.STATIC)
                .clusterId(CLUSTER_ID)
                .replicated()
                .configure(StandInCluster::onlyController)
                .create();
        log = new LogWatch(controllers.nodes().stream()
                .map(node -> node.settings().controllerPort())
                .toList());
    }

    private static TargetSettings onlyController(TargetSettings node) {
        return node.with("process.roles", "controller")
                .with("listeners", "CONTROLLER://" + node.controllerAddress())
                .without("advertised.listeners")
                .with("metadata.max.retention.bytes", "-1")
                .with(ReferenceJvm.STOCK)
                .withOttlaHeap("1g");
    }

    void start(int brokerCount, int partitions) throws IOException {
        controllers.format();
        controllers.launch(controllers.ids());
        Thread.ofPlatform().daemon().start(log);
        for (int index = 0; index < brokerCount; index++) {
            StandIn broker = new StandIn(FIRST_BROKER + index, CLUSTER_ID, log);
            brokers.add(broker);
            broker.start();
        }
        Await.until(PATIENCE, () -> "all brokers to be unfenced", () -> log.unfencedCount() == brokerCount);
        try (ControllerCalls calls = new ControllerCalls()) {
            int topics = partitions / TOPIC_PARTITIONS;
            for (int first = 0; first < topics; first += TOPICS_AT_ONCE) {
                create(calls, first, Math.min(topics, first + TOPICS_AT_ONCE));
            }
        }
        Await.until(PATIENCE, () -> "leaders for all partitions", () -> log.areAllLedWithout(Set.of()));
    }

    private void create(ControllerCalls calls, int first, int end) throws IOException {
        List<CreateTopicsRequest.CreatableTopic> topics = new ArrayList<>();
        for (int topic = first; topic < end; topic++) {
            topics.add(new CreateTopicsRequest.CreatableTopic()
                    .name("topic-" + topic)
                    .numPartitions(TOPIC_PARTITIONS)
                    .replicationFactor((short) 3));
        }
        CreateTopicsRequest request = new CreateTopicsRequest().topics(topics).timeoutMs(60_000);
        var body = calls.ask(log.activePort(), ApiKey.CREATE_TOPICS, CREATE_TOPICS_VERSION, request);
        for (var result : CreateTopicsResponse.read(body, CREATE_TOPICS_VERSION).topics()) {
            if (result.errorCode() != ErrorCode.NONE.code()) {
                throw new IOException("cannot create " + result.name() + ": " + ErrorCode.forCode(result.errorCode())
                        + ", " + result.errorMessage());
            }
        }
    }

    /** Deletes the topics of so many partitions in one request. Returns the error codes in the response. */
    Set<ErrorCode> deleteTopics(int partitions) throws IOException {
        List<String> names = IntStream.range(0, partitions / TOPIC_PARTITIONS)
                .mapToObj(topic -> "topic-" + topic)
                .toList();
        DeleteTopicsRequest request =
                new DeleteTopicsRequest().topicNames(names).timeoutMs(60_000);
        try (ControllerCalls calls = new ControllerCalls()) {
            var body = calls.ask(log.activePort(), ApiKey.DELETE_TOPICS, DELETE_TOPICS_VERSION, request);
            return DeleteTopicsResponse.read(body, DELETE_TOPICS_VERSION).responses().stream()
                    .map(result -> ErrorCode.forCode(result.errorCode()))
                    .collect(Collectors.toSet());
        }
    }

    LogWatch log() {
        return log;
    }

    List<StandIn> zone(int zone) {
        return brokers.stream().filter(broker -> broker.zone() == zone).toList();
    }

    /** The longest wait for the response to a heartbeat since the last call. */
    long takeLongestWaitMs() {
        return brokers.stream().mapToLong(StandIn::takeLongestWaitMs).max().orElse(0);
    }

    /** The CPU time of all controllers so far. */
    long cpuMs() {
        return ProcessUsage.of(controllers.nodes().stream().map(Target::pid).toList())
                .cpuMs();
    }

    /** The CPU time of the active controller so far. */
    long activeCpuMs() {
        return controllers.nodes().stream()
                .filter(node -> node.settings().controllerPort() == log.activePort())
                .mapToLong(node -> ProcessUsage.of(node.pid()).cpuMs())
                .sum();
    }

    @Override
    public void close() throws IOException {
        log.stop();
        controllers.close();
        for (StandIn broker : brokers) {
            broker.close();
        }
    }
}
