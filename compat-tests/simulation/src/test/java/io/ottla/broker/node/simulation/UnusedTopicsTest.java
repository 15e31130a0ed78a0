package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.use.ClusterUse;
import io.ottla.broker.status.use.Use;
import io.ottla.broker.status.use.UseField;
import io.ottla.storage.disk.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither a wrong clock nor outdated notes make a topic look unused. */
@Tag("full")
class UnusedTopicsTest {
    private static final String NAME = BinnedTopic.NAME;
    private static final long WATCH_MS = 5_000;

    private BinnedTopic topic;

    @AfterEach
    void close() {
        topic.close();
    }

    private void watchOn(int nodes) {
        topic = new BinnedTopic(new ClusterPlan(Pace.HURRIED, nodes, 1, Set.of(), _ -> ""), new SplittableRandom(1));
        // A start saves the notes, so the test need not wait for the first interval.
        restart();
        topic.cluster.run(WATCH_MS);
        assertThat(unusedForMs()).isGreaterThan(WATCH_MS);
    }

    /** The time for which the brokers vouch that the topic is unused; 0 if they do not. */
    private long unusedForMs() {
        List<Long> result = new ArrayList<>();
        var command = new SimulatedCommand(topic.cluster, (brokers, _) -> {
            Topics.none(brokers);
            List<UseField> answers = new ArrayList<>();
            for (int id : topic.cluster.brokers()) {
                UseField.ask(brokers.preferring(id), brokers).ifPresent(answers::add);
            }
            Use use = new ClusterUse(answers).of(topic.topic(NAME).id(), Set.copyOf(topic.cluster.brokers()));
            long sinceMs = Math.max(use.knownSinceMs(), Math.max(use.writeMs(), use.readMs()));
            result.add(use.isKnown() ? brokers.nowMs() - sinceMs : 0);
        });
        topic.cluster.runUntil("the brokers answer", 60_000, command::isOver);
        return result.getFirst();
    }

    private void restart() {
        topic.cluster.host(1).kill();
        start();
    }

    private void start() {
        topic.heal(NAME);
        topic.cluster.run(2_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aLeaderWhoseClockJumpsAheadAgesNoWrite(int nodes) {
        watchOn(nodes);
        topic.run(client -> client.write(NAME, 0, "value", Optional.empty()));

        topic.cluster.host(topic.topic(NAME).partition(0).leader()).clock.setOffBy(HostClock.YEAR_MS);

        assertThat(unusedForMs()).isLessThan(WATCH_MS);
        topic.cluster.run(1_000);
        assertThat(unusedForMs()).isLessThan(WATCH_MS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theWatchOutlastsRestarts(int nodes) {
        watchOn(nodes);
        long beforeMs = unusedForMs();

        restart();
        restart();

        assertThat(unusedForMs()).isGreaterThan(beforeMs);
    }

    /** Kafka and release 1.4.0 leave the file as it is, and a restored disk has an old one. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void notesThatHaveMissedARunProveNothing(int nodes) throws IOException {
        watchOn(nodes);
        SimulatedHost host = topic.cluster.host(1);
        Path file = host.settings().storage().logDirs().getFirst().resolve("topic-use");
        ByteBuffer notes = AtomicFile.read(host.disk(), file).orElseThrow();
        restart();

        host.kill();
        AtomicFile.replace(host.disk(), file, notes);
        start();

        assertThat(unusedForMs()).isPositive().isLessThan(WATCH_MS);
    }
}
