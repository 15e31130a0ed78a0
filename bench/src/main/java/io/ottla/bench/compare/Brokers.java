package io.ottla.bench.compare;

import io.ottla.bench.load.BrokerClient;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Starts brokers as users would, on folders that are deleted afterwards. */
final class Brokers {
    /** The settings in Kafka's own {@code server.properties}, and a few for the measurements. */
    private static final Map<String, String> STOCK_PROPERTIES = stockProperties();

    private static final Duration SERVES_WITHIN = Duration.ofMinutes(10);
    private static final long PAUSE_MS = 2;

    private Brokers() {}

    /** A broker and its folder. Closing it ends the broker and deletes the folder. */
    record Started(Target target, Path folder) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            target.close();
            TemporaryFolders.delete(List.of(folder));
        }
    }

    /** Creates a broker, and does not start it. */
    static Started create(Contestant contestant, TargetSettings settings) {
        return new Started(contestant.create(settings), settings.workFolder());
    }

    /**
     * The settings of a broker with an empty folder below {@code parent}, on ports that are free now. Ottla and Kafka get
     * the same properties: those of {@link #STOCK_PROPERTIES} and {@code more}.
     */
    static TargetSettings settings(Path parent, Map<String, String> more) throws IOException {
        Map<String, String> properties = new LinkedHashMap<>(STOCK_PROPERTIES);
        properties.putAll(more);
        Path folder = Files.createTempDirectory(parent, "ottla-bench");
        TargetSettings ports = TargetSettings.in(folder);
        return new TargetSettings(
                folder,
                folder.resolve("data"),
                ports.port(),
                ports.controllerPort(),
                properties,
                ReferenceJvm.STOCK,
                "",
                BrokerNetwork.LOOPBACK);
    }

    /** Starts a broker and waits until it answers, which may take minutes on a busy machine. */
    static void start(Target target) throws InterruptedException {
        target.launch();
        await(target, BrokerClient::close);
    }

    /** A request to a broker that is starting. */
    interface Question {
        void ask(BrokerClient client) throws IOException;
    }

    /** Repeats a request to a starting broker until it succeeds. */
    static void await(Target target, Question question) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + SERVES_WITHIN.toNanos();
        while (!answers(target, question)) {
            if (!target.isRunning() || System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException(target.kind() + " did not start; its log is " + target.logFile());
            }
            Thread.sleep(PAUSE_MS);
        }
    }

    private static boolean answers(Target target, Question question) {
        try (BrokerClient client = client(target)) {
            question.ask(client);
            return true;
        } catch (IOException | RuntimeException e) {
            // The broker does not serve everything yet.
            return false;
        }
    }

    static BrokerClient client(Target target) throws IOException {
        return new BrokerClient(new InetSocketAddress(
                target.settings().host(), target.settings().port()));
    }

    private static Map<String, String> stockProperties() {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("node.id", TargetSettings.NODE_ID);
        properties.put("num.network.threads", "3");
        properties.put("num.io.threads", "8");
        properties.put("socket.send.buffer.bytes", "102400");
        properties.put("socket.receive.buffer.bytes", "102400");
        properties.put("socket.request.max.bytes", "104857600");
        properties.put("num.partitions", "1");
        properties.put("num.recovery.threads.per.data.dir", "2");
        properties.put("offsets.topic.replication.factor", "1");
        properties.put("share.coordinator.state.topic.replication.factor", "1");
        properties.put("share.coordinator.state.topic.min.isr", "1");
        properties.put("transaction.state.log.replication.factor", "1");
        properties.put("transaction.state.log.min.isr", "1");
        properties.put("log.retention.hours", "168");
        properties.put("log.segment.bytes", "1073741824");
        properties.put("log.retention.check.interval.ms", "300000");
        // Short, so that the data of one case has left disk and memory when the next case is measured.
        properties.put("log.segment.delete.delay.ms", "100");
        // Kafka's default. Without this line, the class that starts Kafka would set a smaller buffer.
        properties.put("log.cleaner.dedupe.buffer.size", "134217728");
        return properties;
    }
}
