package io.ottla.compat.streams;

import io.ottla.compat.LeftOutMarkers;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two instances of {@link KnownWordsMain} form a streams group, while a broker and then an instance are killed. Each
 * word is joined and counted exactly once, and queries find its count on the active instance and on the standby.
 */
@Tag("long")
class StreamsGroupKillsTest {
    private static final String GROUP = "word-count";
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int LINES = 200;
    private static final Map<String, String> SETTINGS = Map.of(
            "group.streams.num.standby.replicas", "1",
            "group.streams.initial.rebalance.delay.ms", "0",
            "group.streams.min.session.timeout.ms", "4000",
            "group.streams.session.timeout.ms", "4000",
            "group.streams.min.heartbeat.interval.ms", "300",
            "group.streams.heartbeat.interval.ms", "300");

    @TempDir
    private Path folder;

    private List<Target> nodes = List.of();

    /** The running instances, by the port for their queries. */
    private final TreeMap<Integer, WordCountApp> instances = new TreeMap<>();

    @AfterEach
    void endProcesses() {
        instances.values().forEach(WordCountApp::close);
        nodes.forEach(Target::close);
    }

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void resultsAreRightOnOneNode(TargetKind kind) throws Exception {
        Target node = kind.create(TargetSettings.in(folder.resolve("node-1")).with(SETTINGS));
        nodes = List.of(node);
        LeftOutMarkers.excuse(node, () -> {
            node.start();
            countUnderKills();
        });
    }

    @Tag("long")
    @Test
    void resultsAreRightOnThreeNodes() throws Exception {
        try (ProcessCluster cluster =
                ProcessCluster.in(folder).set(SETTINGS).replicated().start()) {
            nodes = cluster.nodes();
            countUnderKills();
        }
    }

    private void countUnderKills() throws Exception {
        String bootstrap = nodes.stream().map(Target::bootstrap).collect(Collectors.joining(","));
        CountedWords words = new CountedWords(bootstrap, new Random(1));
        createTopics();
        for (int port : FreePorts.pick(2)) {
            startInstance(bootstrap, port);
        }
        words.send(LINES);
        awaitResults(words);

        Target coordinator = coordinator();
        words.send(LINES);
        coordinator.kill();
        if (nodes.size() == 1) {
            coordinator.start();
        }
        words.send(LINES);
        awaitResults(words);

        words.send(LINES);
        instances.pollFirstEntry().getValue().kill();
        words.send(LINES);
        awaitResults(words);
    }

    private void createTopics() {
        try (Admin admin = Clients.admin(nodes.getFirst());
                Producer<String, String> producer = Clients.producer(nodes.getFirst(), Map.of())) {
            Clients.get(admin.createTopics(Stream.of("lines", "dictionary", "counts")
                            .map(name -> new NewTopic(name, CountedWords.PARTITIONS, (short) nodes.size()))
                            .toList())
                    .all());
            for (String word : CountedWords.WORDS) {
                var unused = producer.send(new ProducerRecord<>("dictionary", word, "known"));
            }
            var unused = producer.send(new ProducerRecord<>("lines", "these terms are dropped by the join"));
        }
    }

    private void startInstance(String bootstrap, int port) throws IOException {
        WordCountApp instance =
                new WordCountApp(nodes.getFirst(), Files.createDirectory(folder.resolve("app-" + port)));
        instances.put(port, instance);
        // The open transaction of a killed instance holds back the results until it times out.
        instance.start(
                KnownWordsMain.class,
                "group.protocol=streams",
                "bootstrap.servers=" + bootstrap,
                "application.server=localhost:" + port,
                "transaction.timeout.ms=5000");
    }

    private Target coordinator() {
        try (Admin admin = Clients.admin(nodes.getFirst())) {
            StreamsGroupDescription group = Clients.get(
                            admin.describeStreamsGroups(List.of(GROUP)).all())
                    .get(GROUP);
            return nodes.get(group.coordinator().id() - 1);
        }
    }

    /** Waits until the output has all counts, and each instance has them too and knows which instances have them. */
    private void awaitResults(CountedWords words) {
        List<Integer> ports = List.copyOf(instances.keySet());
        words.sent().forEach((word, count) -> {
            List<Set<String>> right = List.of(Set.of(count + " " + ports), Set.of(count + " " + ports.reversed()));
            Await.until(
                    PATIENCE,
                    () -> "one of " + right + ", not " + answers(word) + logs(),
                    () -> right.contains(answers(word)));
        });
        Await.until(
                PATIENCE,
                () -> words.sent() + ", not " + words.counts() + logs(),
                () -> words.counts().equals(words.sent()));
    }

    private Set<String> answers(String word) {
        return instances.keySet().stream().map(port -> query(port, word)).collect(Collectors.toSet());
    }

    private static String query(int port, String word) {
        try (InputStream answer =
                URI.create("http://localhost:" + port + "/" + word).toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private String logs() {
        return instances.values().stream()
                .map(instance -> "\nAn instance wrote:\n" + instance.tail())
                .collect(Collectors.joining());
    }
}
