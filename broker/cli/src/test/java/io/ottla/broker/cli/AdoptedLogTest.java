package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Settings;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code ottla repair adopt} fits a log into the cluster's metadata, or else refuses. */
@Tag("full")
@Timeout(180)
class AdoptedLogTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<String> CHANGES = List.of("rename", "delete", "forceDirectory");

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    private Path data;

    @TempDir
    private Path second;

    private Ottla start(String logDirs) {
        return Ottla.start(Settings.builder()
                .listen("127.0.0.1", 0)
                .set("log.dirs", logDirs)
                .set("metadata.log.max.record.bytes.between.snapshots", "1")
                .build());
    }

    private Ottla start() {
        return start(data.toString());
    }

    private int repair(Object... words) {
        output.reset();
        PrintStream lines = new PrintStream(output, true, UTF_8);
        return new RepairProgram(lines, lines)
                .run(Stream.concat(Stream.of("repair"), Stream.of(words).map(String::valueOf))
                        .toArray(String[]::new));
    }

    private void assertRefused(Path stray, String reason) {
        assertThat(repair("adopt", stray)).isEqualTo(ExitCode.FAILED);
        assertThat(output.toString(UTF_8)).contains(reason, "othing was changed");
        assertThat(stray).exists();
    }

    private Path setAside(Path folder) throws IOException {
        assertThat(repair("set-aside", folder.resolve(ORDERS.toString()))).isZero();
        return strays(folder).getFirst();
    }

    private static List<Path> strays(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(path -> path.toString().endsWith("-stray")).toList();
        }
    }

    private static Admin admin(String servers) {
        return Admin.create(Map.of("bootstrap.servers", servers));
    }

    private static void create(String servers, Integer... replicas) throws Exception {
        try (Admin admin = admin(servers)) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, List.of(replicas)))))
                    .all()
                    .get();
        }
    }

    private static void delete(String servers) throws Exception {
        try (Admin admin = admin(servers)) {
            admin.deleteTopics(List.of(ORDERS.topic())).all().get();
        }
    }

    private static void write(String servers, String value) throws Exception {
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(ORDERS.topic(), value)).get();
        }
    }

    /** Writes the record "new", and returns all records. */
    private static List<ConsumerRecord<String, String>> writeAndRead(String servers) throws Exception {
        write(servers, "new");
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (Consumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", servers, "fetch.max.wait.ms", 20),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            while (records.isEmpty() || !records.getLast().value().equals("new")) {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
        }
        return records;
    }

    @Test
    void leaderEpochsDoNotFallInATopicThatWasCreatedAgain() throws Exception {
        for (String value : List.of("a", "b", "c", "d")) {
            try (Ottla node = start()) {
                write(node.bootstrapServers(), value);
            }
        }
        Path stray = setAside(data);
        try (Ottla node = start()) {
            delete(node.bootstrapServers());
            create(node.bootstrapServers(), 1);
        }
        start().close();
        assertThat(repair("adopt", stray)).isZero();

        try (Ottla node = start()) {
            assertThat(writeAndRead(node.bootstrapServers()))
                    .hasSize(5)
                    .map(record -> record.leaderEpoch().orElseThrow())
                    .isSorted();
        }
    }

    @Test
    void thePresentLogIsFoundInAnotherDataFolder() throws Exception {
        String both = data + "," + second;
        try (Ottla node = start(both)) {
            write(node.bootstrapServers(), "old");
        }
        Path stray = setAside(folderOfLog());
        start(both).close();
        Path other = folderOfLog().equals(data) ? second : data;
        stray = Files.move(stray, other.resolve(stray.getFileName()));

        assertRefused(stray, "--log-dirs");
        assertThat(repair("adopt", "--log-dirs", both, stray)).isZero();

        try (Ottla node = start(both)) {
            assertThat(writeAndRead(node.bootstrapServers()))
                    .map(ConsumerRecord::value)
                    .containsExactly("old", "new");
        }
    }

    private Path folderOfLog() {
        return Files.exists(data.resolve(ORDERS.toString())) ? data : second;
    }

    @Test
    void aRepeatedCommandDoesNotBringTheEmptyLogBack() throws Exception {
        try (Ottla node = start()) {
            write(node.bootstrapServers(), "old");
        }
        setAside(data);
        start().close();

        assertThat(repair("adopt", strays(data).getFirst())).isZero();
        assertThat(repair("adopt", strays(data).getFirst())).isZero();

        assertThat(data.resolve("orders-0/00000000000000000000.log")).isNotEmptyFile();
    }

    /** Runs an adoption that ends before its change number {@code step} of the disk. False if it has fewer changes. */
    private boolean isAdoptionKilledAt(int step, Path stray) {
        Disk files = new FileDisk();
        AtomicInteger changes = new AtomicInteger();
        InvocationHandler killer = (proxy, method, arguments) -> {
            if (CHANGES.contains(method.getName()) && changes.getAndIncrement() == step) {
                throw new CancellationException();
            }
            try {
                return method.invoke(files, arguments);
            } catch (InvocationTargetException refused) {
                throw refused.getCause();
            }
        };
        Disk disk = (Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, killer);
        PrintStream lines = new PrintStream(output, true, UTF_8);
        try {
            assertThat(new RepairProgram(lines, lines, disk).run("repair", "adopt", stray.toString()))
                    .isZero();
            return false;
        } catch (CancellationException killed) {
            return true;
        }
    }

    /** Kills an adoption at each of its steps, and repeats the command unless the log is in place. */
    private void assertAdoptionSurvivesKills(Path folder, Callable<Path> nextStray) throws Exception {
        boolean isKilled = true;
        for (int step = 0; isKilled; step++) {
            Path stray = nextStray.call();
            isKilled = isAdoptionKilledAt(step, stray);
            if (Files.exists(stray)) {
                assertThat(repair("adopt", stray))
                        .as("after step %d: %s", step, output)
                        .isZero();
            }
            assertThat(folder.resolve("orders-0/00000000000000000000.log")).isNotEmptyFile();
        }
    }

    @Test
    void aKilledAdoptionInThePlaceOfAnotherLogCanBeRepeated() throws Exception {
        try (Ottla node = start()) {
            write(node.bootstrapServers(), "old");
        }
        Path log = data.resolve(ORDERS.toString());
        Path stray = setAside(data);
        String formerTopic = Files.readString(stray.resolve("partition.metadata"));
        try (Ottla node = start()) {
            delete(node.bootstrapServers());
            create(node.bootstrapServers(), 1);
        }
        assertThat(repair("adopt", stray)).isZero();

        assertAdoptionSurvivesKills(data, () -> {
            assertThat(log.resolve("partition.metadata")).doesNotExist();
            Files.writeString(log.resolve("partition.metadata"), formerTopic);
            Files.move(log, stray);
            Files.createDirectory(log);
            return stray;
        });

        try (Ottla node = start()) {
            assertThat(writeAndRead(node.bootstrapServers()))
                    .map(ConsumerRecord::value)
                    .containsExactly("old", "new");
        }
    }

    @Test
    void aNodeOfAClusterAdoptsOnlyForItsSoleReplica() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(3);
                Admin admin = admin(cluster.bootstrapServers())) {
            create(cluster.bootstrapServers(), 3, 1);
            write(cluster.bootstrapServers(), "old");
            var folders = admin.describeLogDirs(List.of(3)).allDescriptions().get();
            Path folder = Path.of(folders.get(3).keySet().iterator().next());
            cluster.stop(3);
            // An undo is allowed.
            assertAdoptionSurvivesKills(folder, () -> setAside(folder));
            Path stray = setAside(folder);
            cluster.restart(3);
            cluster.stop(3);
            assertRefused(stray, "on the brokers [3, 1]");

            delete(cluster.bootstrapServers());
            cluster.restart(3);
            cluster.stop(3);
            assertRefused(stray, "--replica-assignment 3");

            create(cluster.bootstrapServers(), 1);
            cluster.restart(3);
            cluster.stop(3);
            assertRefused(stray, "on the brokers [1]");
        }
    }
}
