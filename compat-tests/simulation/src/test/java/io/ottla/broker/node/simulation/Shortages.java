package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.net.SimulatedPlaces;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.FetchRequest;
import java.util.ArrayList;
import java.util.List;

/** Accidents in which one node runs short of files or of places for connections. Each returns the time for writes to go on. */
record Shortages(SimulatedCluster cluster, SimulatedHost victim) {
    private static final int WRITES_MS = 6_000;
    private static final int IN_SYNC_MS = 30_000;

    /** A fetch whose outcome is lost takes its timeout of 30 s. */
    private static final int AFTER_LOST_CALL_MS = 35_000 + IN_SYNC_MS;

    private static final int SLOW_READERS = 150;
    private static final int FETCH_VERSION = 17;
    private static final int PLACES = 256;

    /** No file and no socket can be opened for a while. A supervisor starts the node if it ends. */
    int outOfFiles() {
        int lastsMs = cluster.random().nextInt(cluster.anyOf(List.of(100, 2_000, 15_000)));
        victim.fileLimit.spendFor(lastsMs);
        cluster.run(lastsMs);
        awaitInSync("after the lack of files", AFTER_LOST_CALL_MS);
        return AFTER_LOST_CALL_MS;
    }

    /** Consumers ask a node with few files for old records, and do not read the responses. */
    int slowReaders() {
        return slowReaders(List.of(victim));
    }

    private int slowReaders(List<SimulatedHost> hosts) {
        for (SimulatedHost host : hosts) {
            host.kill();
            host.fileLimit.lower();
        }
        awaitInSync("with the low limit", IN_SYNC_MS);
        cluster.metadata().partitions().forEach(id -> cluster.operator().prefer(id, cluster.anyOf(hosts).id));
        List<Answered<ApiMessage>> unread = new ArrayList<>();
        SimulatedHost restarted = anyOther();
        for (int reader = 0; reader < SLOW_READERS; reader++) {
            for (SimulatedHost host : hosts) {
                var answer = listener(host).answerUnread(ApiKey.FETCH, FETCH_VERSION, fetchOfOldRecords());
                if (host != restarted) {
                    unread.add(answer);
                }
            }
            cluster.step(1 + cluster.random().nextInt(10));
        }
        restarted.kill();
        awaitInSync("while responses are unread", IN_SYNC_MS);
        assertThat(hosts.stream().mapToInt(host -> host.fileLimit.refusals()).sum())
                .as("refused files and sockets")
                .isZero();
        unread.forEach(answer -> SentRecords.read(answer.response()));
        return WRITES_MS;
    }

    static int slowReadersOfAll(SimulatedCluster cluster) {
        return new Shortages(cluster, cluster.anyOf(cluster.hosts())).slowReaders(cluster.hosts());
    }

    private FetchRequest fetchOfOldRecords() {
        return new FetchRequest()
                .maxBytes(1 << 20)
                .topics(cluster.checks().all().stream()
                        .map(records -> new FetchRequest.FetchTopic()
                                .topicId(records.id.topicId())
                                .partitions(List.of(new FetchRequest.FetchPartition()
                                        .partition(records.id.partition())
                                        .fetchOffset(cluster.random().nextLong(records.end() + 1))
                                        .partitionMaxBytes(1 << 20))))
                        .toList());
    }

    /** An application takes all places of a leader and keeps them. A restarted follower must still get in. */
    int leakedConnections() {
        cluster.metadata().partitions().forEach(id -> cluster.operator().prefer(id, victim.id));
        SimulatedHost restarted = anyOther();
        restarted.kill();
        leak(victim);
        return awaitReturn();
    }

    static int leakedConnectionsOfAll(SimulatedCluster cluster) {
        Shortages shortages = new Shortages(cluster, cluster.anyOf(cluster.hosts()));
        cluster.hosts().forEach(shortages::leak);
        shortages.anyOther().kill();
        return shortages.awaitReturn();
    }

    private void leak(SimulatedHost host) {
        SimulatedPlaces places = new SimulatedPlaces(PLACES);
        for (int leaked = cluster.random().nextInt(PLACES, 2 * PLACES); leaked > 0; leaked--) {
            places.connect("application", cluster.network().nowMs());
        }
        listener(host).admitBy(places);
    }

    private int awaitReturn() {
        cluster.run(cluster.random().nextInt(3_000));
        awaitInSync("while the leak lasts", IN_SYNC_MS);
        return WRITES_MS;
    }

    private static SimulatedListener listener(SimulatedHost host) {
        return host.brokerPort.accepting().orElseThrow();
    }

    private SimulatedHost anyOther() {
        return cluster.anyOf(
                cluster.hosts().stream().filter(host -> host != victim).toList());
    }

    /** Starts the nodes that are down. A node counts once it serves, since the ISR may still have its former process. */
    private void awaitInSync(String when, int patienceMs) {
        cluster.runUntil("all replicas are in sync " + when, patienceMs, () -> {
            cluster.hosts().forEach(SimulatedHost::start);
            return cluster.running().stream().allMatch(SimulatedProcess::isServing)
                    && cluster.metadata().partitions().stream()
                            .map(cluster.metadata()::of)
                            .allMatch(state ->
                                    state.isr().size() == state.replicas().size());
        });
    }
}
