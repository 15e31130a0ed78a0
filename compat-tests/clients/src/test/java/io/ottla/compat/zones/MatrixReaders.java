package io.ottla.compat.zones;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.versions.ClientVersion;
import io.ottla.compat.versions.JavaClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The consumers of the matrix, with their default settings and so without {@code client.rack}.
 *
 * @param followerPort the port that the follower advertises
 * @param folder gets the output of programs
 */
record MatrixReaders(Target leader, int followerPort, Path folder) {
    private static final String DEBIANS_PYTHON = "/usr/bin/python3";
    private static final String KCAT = "/usr/bin/kcat";

    /** Where a client should read while both brokers are well. */
    enum Source {
        LEADER,
        FOLLOWER
    }

    interface Start {
        Reader reading(String topic) throws IOException;
    }

    record Client(String title, Source source, Start start) {}

    static boolean areInstalled() {
        return Stream.of(
                        KCAT, path("go/target/sarama"), path("node/node_modules"), path("python/target/librdkafka-2.6"))
                .allMatch(file -> Files.exists(Path.of(file)));
    }

    List<Client> all() {
        return Stream.of(ofJava(), ofLibrdkafka(), others(), standIns())
                .flatMap(List::stream)
                .toList();
    }

    private List<Client> ofJava() {
        List<Client> clients = new ArrayList<>();
        List<JavaClient> versions = JavaClient.all();
        for (JavaClient java : versions) {
            Source source = java.version().compareTo(ClientVersion.of("3.4")) < 0 ? Source.LEADER : Source.FOLLOWER;
            clients.add(new Client("Java " + java.version(), source, java(java, "classic")));
        }
        clients.add(new Client("Java, consumer protocol", Source.FOLLOWER, java(versions.getLast(), "consumer")));
        return clients;
    }

    private Start java(JavaClient java, String protocol) {
        return topic -> new ThreadReader(new JavaLoop(
                java.loader(),
                Map.of("bootstrap.servers", leader.bootstrap(), "group.id", topic, "group.protocol", protocol),
                topic));
    }

    private List<Client> ofLibrdkafka() {
        String oldest = "LD_LIBRARY_PATH=" + path("python/target/librdkafka-2.6/lib");
        String newest = "LD_PRELOAD=" + path("python/target/librdkafka.so.1");
        String python = path("python/target/confluent/bin/python");
        String script = path("python/follow.py");
        return List.of(
                new Client("kcat, librdkafka 2.0", Source.LEADER, kcat(KCAT)),
                new Client("kcat, librdkafka 2.6", Source.FOLLOWER, kcat(oldest, KCAT)),
                new Client("confluent-kafka 1.7", Source.LEADER, program(DEBIANS_PYTHON, script, "confluent-kafka")),
                new Client("confluent-kafka", Source.FOLLOWER, program(newest, python, script, "confluent-kafka")));
    }

    private List<Client> others() {
        String python = path("python/follow.py");
        String node = path("node/follow.mjs");
        String sarama = path("go/target/sarama");
        return List.of(
                atLeader("kafka-python", program(DEBIANS_PYTHON, python, "kafka-python")),
                atLeader("aiokafka", program(path("python/target/aiokafka/bin/python"), python, "aiokafka")),
                atLeader("kafkajs", program("node", node, "kafkajs")),
                atLeader("@platformatic/kafka 1", program("node", node, "@platformatic/kafka")),
                atLeader("@platformatic/kafka 2", program("node", node, "platformatic-kafka-2")),
                atLeader("sarama", program(sarama, "follow")),
                atLeader("sarama with MaxVersion", program("SARAMA_PROTOCOL=newest", sarama, "follow")),
                atLeader("kafka-go", program(path("go/target/kafka-go"), "follow")));
    }

    /** The last stand-in has the name of a client that gets redirects. */
    private List<Client> standIns() {
        return List.of(
                atLeader("like franz-go 1.22.3", standIn("kgo", "v1.22.3", habits -> habits::readLikeFranzGo)),
                atLeader("like Mimir", standIn("kgo", "v1.22.5", habits -> habits::readLikeMimir)),
                atLeader(
                        "like Mimir, in Java", standIn("apache-kafka-java", "4.4.0", habits -> habits::readLikeMimir)));
    }

    private static Client atLeader(String title, Start start) {
        return new Client(title, Source.LEADER, start);
    }

    private Start standIn(String software, String version, Function<StandIns, ThreadReader.Loop> loop) {
        return topic -> new ThreadReader(loop.apply(new StandIns(leader, followerPort, topic, software, version)));
    }

    private Start kcat(String... command) {
        return topic -> started(command, "-C", "-E", "-u", "-f", "%o\\n", "-b", leader.bootstrap(), "-t", topic);
    }

    private Start program(String... command) {
        return topic -> started(command, leader.bootstrap(), topic);
    }

    /** @param command may begin with variables */
    private Reader started(String[] command, String... arguments) throws IOException {
        List<String> whole = new ArrayList<>(List.of("env"));
        whole.addAll(List.of(command));
        whole.addAll(List.of(arguments));
        return new ProgramReader(whole, folder);
    }

    private static String path(String relative) {
        return Installation.root()
                .resolve("compat-tests/clients")
                .resolve(relative)
                .toString();
    }
}
