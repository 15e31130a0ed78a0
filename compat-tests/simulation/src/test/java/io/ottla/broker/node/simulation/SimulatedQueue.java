package io.ottla.broker.node.simulation;

import io.ottla.controller.image.ConfigResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A share group with dead letters. It consumes the cluster's transactions if there are any, or else its plain topic. */
final class SimulatedQueue {
    static final String GROUP = "workers";
    static final String STATES = "__share_group_state";
    static final int WINDOW = 100;

    private static final String DEAD_LETTERS = "dlq.workers";
    private static final int WORKERS_PER_PARTITION = 3;

    /** They let a group with order store no range beyond its window, five, or hundreds. */
    private static final List<String> ORDERED_SEGMENT_BYTES = List.of("3000", "10100", "20000", "20000");

    private static final int PATIENCE_MS = 60_000;

    private final SimulatedCluster cluster;
    private final List<PartitionId> sources;
    private final PartitionId letters;
    private final QueueHistory history;
    private final QueueMember member;
    private final List<QueueWorker> workers = new ArrayList<>();

    SimulatedQueue(SimulatedCluster cluster, boolean keepsOrder) {
        int attempts = cluster.random().nextInt(2, 6);
        this.cluster = cluster;
        String topic = cluster.plan().has(ClusterPlan.Trait.COORDINATORS) ? "ledger" : ClusterClients.PLAIN;
        boolean namesTopic = cluster.random().nextBoolean();
        String letterTopic = namesTopic ? DEAD_LETTERS : "dlq.of." + topic;
        this.sources = cluster.create(topic, 2);
        this.letters = cluster.create(letterTopic, 1).getFirst();
        this.history = new QueueHistory(cluster, attempts, keepsOrder);
        this.member =
                new QueueMember(cluster, cluster.create("__consumer_offsets", 1).getFirst(), sources);
        cluster.create(STATES, 2);
        // A segment must hold a snapshot in which each locked record has a state of its own.
        configure(
                new ConfigResource(ConfigResource.Type.TOPIC, STATES),
                Map.of("internal.segment.bytes", keepsOrder ? cluster.anyOf(ORDERED_SEGMENT_BYTES) : "3000"));
        var group = new ConfigResource(ConfigResource.Type.GROUP, GROUP);
        if (namesTopic) {
            configure(
                    new ConfigResource(ConfigResource.Type.TOPIC, DEAD_LETTERS),
                    Map.of("errors.deadletterqueue.group.enable", "true"));
            configure(group, Map.of("errors.deadletterqueue.topic.name", DEAD_LETTERS));
        }
        configure(
                group,
                Map.of(
                        "share.record.lock.duration.ms",
                        "1000",
                        "share.partition.max.record.locks",
                        String.valueOf(WINDOW),
                        "share.delivery.count.limit",
                        String.valueOf(attempts),
                        "ottla.share.order",
                        keepsOrder ? "key" : "none",
                        "ottla.share.retry.backoff.ms",
                        cluster.anyOf(List.of("0", "10")),
                        "errors.deadletterqueue.copy.record.enable",
                        cluster.anyOf(List.of("true", "false"))));
        for (int index = 0; index < WORKERS_PER_PARTITION; index++) {
            sources.forEach(source -> workers.add(new QueueWorker(cluster, source, sources, history)));
        }
    }

    private void configure(ConfigResource resource, Map<String, String> values) {
        new TreeMap<>(values).forEach((key, value) -> cluster.operator().configure(resource, key, value));
        cluster.runUntil(
                "all nodes know the settings of " + resource,
                PATIENCE_MS,
                () -> cluster.running().stream()
                        .allMatch(node ->
                                node.image().configs().of(resource).entrySet().containsAll(values.entrySet())));
    }

    void step() {
        history.noteLetters(sources, letters);
        if (member.isAssigned()) {
            workers.forEach(SimulatedClient::step);
        } else {
            member.step();
        }
    }

    /** Sends heartbeats again, as a real member does all the time. Only they make the group replace a lost state. */
    void joinAgain() {
        member.joinAgain();
    }

    /** The number of records whose last acknowledgement a broker has confirmed. */
    int finishedRecords() {
        return history.finishedRecords();
    }

    /** Works until the group's stored offsets have reached the ends of the logs. Called when the producers have stopped. */
    KeyHistory.Counts drainAndCheck() {
        long endMs = cluster.network().nowMs() + PATIENCE_MS;
        workers.forEach(QueueWorker::stopCrashing);
        while (!member.hasSeenTheEnd()) {
            if (cluster.network().nowMs() > endMs) {
                throw new AssertionError("the queue is stuck at " + member.startOffsets()
                        + cluster.checks().describe());
            }
            cluster.hosts().forEach(SimulatedHost::start);
            step();
            member.step();
            cluster.step();
        }
        history.noteLetters(sources, letters);
        return sources.stream()
                .map(source -> history.check(source, letters))
                .reduce(KeyHistory.Counts::plus)
                .orElseThrow();
    }
}
