package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nobody reads the output of any node, and its log files hang. The property {@code stuck.seconds} says for how long. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class StuckOutputTest {
    private static final int SECONDS = Integer.getInteger("stuck.seconds", 3);
    private static final int PATIENCE_SECONDS = 20;

    @TempDir
    private Path folder;

    private final List<Process> nodes = new ArrayList<>();
    private final List<RandomAccessFile> hangingFiles = new ArrayList<>();

    @AfterEach
    void end() throws IOException {
        nodes.forEach(node -> node.destroyForcibly().onExit().join());
        for (RandomAccessFile file : hangingFiles) {
            file.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "3, false"})
    void writesGoOnAndTheLinesComeLater(int count, boolean hasFiles) throws Exception {
        List<Integer> ports = FreePorts.pick(2 * count);
        for (int id = 0; id < count; id++) {
            nodes.add(start(id, ports, hasFiles));
        }
        Map<String, Object> client = Map.of("bootstrap.servers", "127.0.0.1:" + ports.getFirst());
        try (Admin admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            Await.until(() -> admin.describeCluster().nodes().get().size() == count);
            create(admin, "orders", count);
            for (int partition = 0; partition < count; partition++) {
                write(producer, partition);
            }
            for (Process node : nodes) {
                fill("/proc/" + node.pid() + "/fd/1");
                fill("/proc/" + node.pid() + "/fd/2");
            }
            if (hasFiles) {
                fill(folder.resolve("server.log").toString());
                fill(folder.resolve("kafka-authorizer.log").toString());
            }
            work(admin, producer, count);
        }

        List<Thread> readers = new ArrayList<>();
        List<String> output = new CopyOnWriteArrayList<>();
        for (Process node : nodes) {
            // Process.destroy would close the pipes.
            node.toHandle().destroy();
            readers.add(Thread.startVirtualThread(() -> readAll(node, output)));
        }
        for (Thread reader : readers) {
            reader.join(TimeUnit.MINUTES.toMillis(1));
        }
        assertThat(String.join("", output)).contains("Ottla stopped\n", hasFiles ? "" : "\"topic\":\"late-0\"");
    }

    /** Each new topic gives lines in the log and in the audit log. */
    private static void work(Admin admin, KafkaProducer<String, String> producer, int count) throws Exception {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        long slowestNs = 0;
        int rounds = 0;
        do {
            create(admin, "late-" + rounds++, count);
            for (int write = 0; write < 100; write++) {
                long begunNs = System.nanoTime();
                write(producer, write % count);
                slowestNs = Math.max(slowestNs, System.nanoTime() - begunNs);
            }
        } while (System.nanoTime() < endNs);
        System.out.printf(
                "%d nodes: the slowest of %d writes took %d ms%n", count, 100 * rounds, slowestNs / 1_000_000);
    }

    private static void create(Admin admin, String topic, int count) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, count, (short) count)))
                .all()
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private static void write(KafkaProducer<String, String> producer, int partition) throws Exception {
        producer.send(new ProducerRecord<>("orders", partition, "", "")).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private static void readAll(Process node, List<String> output) {
        try {
            output.add(new String(node.getInputStream().readAllBytes(), UTF_8).replace("\0", ""));
        } catch (IOException e) {
            output.add(e.toString());
        }
    }

    private static void fill(String pipe) throws Exception {
        new ProcessBuilder("dd", "if=/dev/zero", "of=" + pipe, "bs=1", "oflag=nonblock")
                .start()
                .waitFor();
    }

    private Process start(int id, List<Integer> ports, boolean hasFiles) throws Exception {
        int count = ports.size() / 2;
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path")));
        if (hasFiles) {
            command.add("-Dottla.logging.dir=" + folder);
            for (String name : List.of("server.log", "kafka-authorizer.log")) {
                new ProcessBuilder("mkfifo", folder.resolve(name).toString())
                        .start()
                        .waitFor();
                hangingFiles.add(new RandomAccessFile(folder.resolve(name).toFile(), "rw"));
            }
        }
        String voters = IntStream.range(0, count)
                .mapToObj(voter -> voter + "@127.0.0.1:" + ports.get(count + voter))
                .collect(Collectors.joining(","));
        Path settings = Files.write(
                folder.resolve(id + ".properties"),
                List.of(
                        "node.id=" + id,
                        "process.roles=broker,controller",
                        "log.dirs=" + folder.resolve("data-" + id),
                        "listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d"
                                .formatted(ports.get(id), ports.get(count + id)),
                        "controller.listener.names=CONTROLLER",
                        "controller.quorum.voters=" + voters));
        command.addAll(List.of(Main.class.getName(), "start", "--config", settings.toString(), "--environment"));
        command.add(Files.writeString(folder.resolve("none.properties"), "").toString());
        ProcessBuilder node = new ProcessBuilder(command);
        node.environment().put("CLUSTER_ID", "MkU3OEVBNTcwNTJENDM2Qk");
        return node.start();
    }
}
