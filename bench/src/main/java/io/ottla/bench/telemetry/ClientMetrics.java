package io.ottla.bench.telemetry;

import io.ottla.bench.proc.ProcessUsage;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Lets a thousand Java producers push all their metrics, scrapes them, and prints how much the broker's resident memory
 * has grown. The growth includes the clients' connections.
 */
public final class ClientMetrics {
    private static final int CLIENTS = 1_000;
    private static final int INTERVAL_MS = 10_000;
    private static final int SCRAPES = 6;
    private static final String TOPIC = "orders";

    private ClientMetrics() {}

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Path folder = Files.createTempDirectory("ottla-bench");
        String endpoint = "127.0.0.1:" + FreePorts.pick();
        try (Target target =
                TargetKind.OTTLA.create(TargetSettings.in(folder).with("ottla.metrics.listener", endpoint))) {
            target.start();
            subscribe(target);
            measure(target, URI.create("http://" + endpoint + "/metrics"));
        }
        TemporaryFolders.delete(List.of(folder));
    }

    private static void subscribe(Target target) throws InterruptedException, ExecutionException {
        List<AlterConfigOp> everything = Stream.of(
                        new ConfigEntry("metrics", "*"), new ConfigEntry("interval.ms", Integer.toString(INTERVAL_MS)))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        ConfigResource subscription = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "all");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            admin.incrementalAlterConfigs(Map.of(subscription, everything))
                    .all()
                    .get();
        }
    }

    private static void measure(Target target, URI page) throws IOException, InterruptedException, ExecutionException {
        System.out.println(scrape(page));
        long beforeKib = ProcessUsage.of(target.pid()).residentKib();
        System.out.printf("resident memory: %d MiB%n", beforeKib / 1024);
        List<Producer<String, String>> producers = new ArrayList<>();
        try {
            for (int i = 0; i < CLIENTS; i++) {
                Map<String, Object> settings =
                        Map.of("bootstrap.servers", target.bootstrap(), "metric.reporters", "", "linger.ms", 0);
                producers.add(new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()));
                producers.getLast().send(new ProducerRecord<>(TOPIC, "value")).get();
            }
            for (int i = 0; i < SCRAPES; i++) {
                Thread.sleep(INTERVAL_MS);
                String shown = scrape(page);
                ProcessUsage usage = ProcessUsage.of(target.pid());
                System.out.printf(
                        "%s: %+d MiB, at the peak %+d MiB; %d ms of CPU so far%n",
                        shown,
                        (usage.residentKib() - beforeKib) / 1024,
                        (usage.residentPeakKib() - beforeKib) / 1024,
                        usage.cpuMs());
            }
        } finally {
            producers.forEach(producer -> producer.close(Duration.ZERO));
        }
    }

    /** Reads the whole page, and tells what it shows of clients. */
    private static String scrape(URI page) throws IOException {
        int clients = 0;
        int series = 0;
        try (var in = new BufferedReader(new InputStreamReader(page.toURL().openStream(), StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                clients += line.startsWith("ottla_client_info") ? 1 : 0;
                series += line.startsWith("kafka_client_") ? 1 : 0;
            }
        }
        return clients + " clients with " + series + " series";
    }
}
