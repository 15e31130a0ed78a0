package io.ottla.compat.zones;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.zones.MatrixReaders.Client;
import io.ottla.compat.zones.MatrixReaders.Source;
import io.ottla.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * All clients read at once, each from a topic of its own. Broker 1 leads the topics, and is the controller and the
 * groups' coordinator. Broker 2 follows, and the ranges put all clients into its zone. They reach it through a gate.
 */
@Tag("long")
@Timeout(400)
class LostFollowerTest {
    private static final int LEADER = 1;
    private static final int FOLLOWER = 2;
    private static final int RECORDS_A_ROUND = 8;
    private static final Duration STARTED_WITHIN = Duration.ofMinutes(1);

    /** A client that stalls does so for five minutes or more. */
    private static final Duration GOES_ON_WITHIN = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private final List<Reading> readings = new ArrayList<>();
    private final SoftAssertions softly = new SoftAssertions();
    private long written;

    enum Fault {
        DIES,
        REFUSES_CONNECTIONS
    }

    private record Reading(Client client, String topic, Reader reader) {}

    @ParameterizedTest
    @EnumSource
    void eachClientGoesOnWhenTheFollowerInItsZone(Fault fault, TestReporter reporter) throws Exception {
        assumeTrue(MatrixReaders.areInstalled(), "needs the clients that compat-tests/run installs");
        try (Gate gate = new Gate();
                ProcessCluster cluster = startCluster(gate);
                Producer<String, String> producer = Clients.producer(cluster.node(LEADER), Map.of())) {
            gate.leadTo(cluster.node(FOLLOWER).settings().port());
            startReading(cluster, gate);
            writeAndAwait(producer, "at the start", STARTED_WITHIN);
            softly.assertAll();
            // Some clients leave the leader only after their first records.
            writeAndAwait(producer, "before the fault", STARTED_WITHIN);
            for (Reading reading : readings) {
                softly.assertThat(gate.hasPassed(valueOf(reading.topic())) ? Source.FOLLOWER : Source.LEADER)
                        .as("the source of " + reading.client().title())
                        .isEqualTo(reading.client().source());
            }

            switch (fault) {
                case DIES -> cluster.kill(List.of(FOLLOWER));
                case REFUSES_CONNECTIONS -> gate.close();
            }

            Duration taken = writeAndAwait(producer, "after the fault", GOES_ON_WITHIN);
            reporter.publishEntry(fault.name(), "the wait for all clients took " + taken.toMillis() + " ms");
            softly.assertAll();
            writeAndAwait(producer, "later", GOES_ON_WITHIN);
            softly.assertAll();
        }
    }

    @AfterEach
    void stopReading() {
        readings.forEach(reading -> reading.reader().stop());
    }

    private ProcessCluster startCluster(Gate gate) {
        return ProcessCluster.in(folder)
                .size(2)
                .controllers(1)
                .set("min.insync.replicas", "1")
                .set("ottla.client.rack.ranges", "127.0.0.0/8:zone-" + FOLLOWER)
                // The start of so many clients may keep a small machine too busy for Ottla's short sessions.
                .set("broker.session.timeout.ms", "15000")
                .set("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,BROKERS:PLAINTEXT")
                .set("inter.broker.listener.name", "BROKERS")
                .configure(node -> inOwnZone(node, node.nodeId() == FOLLOWER ? gate.port() : node.port()))
                .start();
    }

    /** Brokers get a listener of their own, so that a follower that refuses clients stays in sync. */
    private static TargetSettings inOwnZone(TargetSettings node, int clientsPort) {
        String forBrokers = ",BROKERS://" + node.host() + ":" + FreePorts.pick();
        return node.with("broker.rack", "zone-" + node.nodeId())
                .with("listeners", node.properties().get("listeners") + forBrokers)
                .with("advertised.listeners", "PLAINTEXT://" + node.host() + ":" + clientsPort + forBrokers);
    }

    private void startReading(ProcessCluster cluster, Gate gate) throws Exception {
        List<Client> clients = new MatrixReaders(cluster.node(LEADER), gate.port(), folder).all();
        List<NewTopic> topics = new ArrayList<>();
        for (int number = 0; number < clients.size(); number++) {
            topics.add(new NewTopic("topic-" + number, Map.of(0, List.of(LEADER, FOLLOWER))));
        }
        topics.add(new NewTopic("__consumer_offsets", Map.of(0, List.of(LEADER))));
        try (Admin admin = Clients.admin(cluster.node(LEADER))) {
            admin.createTopics(topics).all().get();
        }
        for (Client client : clients) {
            String topic = topics.get(readings.size()).name();
            readings.add(new Reading(client, topic, client.start().reading(topic)));
        }
    }

    private static String valueOf(String topic) {
        return "a record of " + topic + ".";
    }

    /** Writes to each topic, and notes each client that lacks records after the deadline. Returns the time taken. */
    private Duration writeAndAwait(Producer<String, String> producer, String when, Duration atMost) throws Exception {
        long startNanos = System.nanoTime();
        List<Future<?>> sent = new ArrayList<>();
        for (Reading reading : readings) {
            for (int count = 0; count < RECORDS_A_ROUND; count++) {
                sent.add(producer.send(new ProducerRecord<>(reading.topic(), valueOf(reading.topic()))));
            }
        }
        for (Future<?> acknowledgement : sent) {
            acknowledgement.get();
        }
        written += RECORDS_A_ROUND;
        while (readings.stream().anyMatch(reading -> reading.reader().nextOffset() < written)
                && System.nanoTime() - startNanos < atMost.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        for (Reading reading : readings) {
            softly.assertThat(reading.reader().nextOffset())
                    .as(
                            "the records of %s %s. %s",
                            reading.client().title(), when, reading.reader().errors())
                    .isEqualTo(written);
        }
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }
}
