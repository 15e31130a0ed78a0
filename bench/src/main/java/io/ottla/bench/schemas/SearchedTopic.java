package io.ottla.bench.schemas;

import io.ottla.bench.load.BrokerClient;
import io.ottla.bench.load.LoadOptions;
import io.ottla.bench.load.LoadReport;
import io.ottla.bench.load.LoadRun;
import io.ottla.broker.text.json.Json;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.batch.BatchBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Measures a producer's latency alone, and while the console searches the same partition for a decoded field. The
 * producer neither lingers nor batches, so its latency is the broker's.
 */
record SearchedTopic(Path folder, double seconds) {
    private static final int RECORDS = 1_000_000;
    private static final int RECORD_BYTES = 100;
    private static final int RECORDS_PER_BATCH = 160;
    private static final int REQUESTS_PER_SECOND = 2_000;
    private static final double WARM_UP_SECONDS = 20;
    private static final String TOPIC = Orders.topicOf(1);

    Table measure(int rounds) throws IOException, InterruptedException {
        TargetSettings settings = TargetSettings.in(folder);
        String console = settings.host() + ":" + FreePorts.pick();
        Table table =
                new Table("a producer with " + REQUESTS_PER_SECOND + " requests a second", Table.Comparison.RATIO);
        try (Target broker = TargetKind.OTTLA.create(
                settings.with("ottla.console.listener", console).with("ottla.schemas.listener", ":0"))) {
            broker.start();
            fill(broker);
            Searched unused = produceDuringSearch(broker, console, WARM_UP_SECONDS);
            for (int round = 1; round <= rounds; round++) {
                LoadReport alone = produce(broker, seconds);
                Searched searched = produceDuringSearch(broker, console, seconds);
                add(table, "alone", alone);
                add(table, "during a search", searched.load());
                System.err.printf(
                        Locale.ROOT,
                        "round %d: p99 of %.0f us alone, and %.0f us while %.0f records a second are searched%n",
                        round,
                        latencyMicros(alone, 99),
                        latencyMicros(searched.load(), 99),
                        searched.recordsPerSecond());
            }
        }
        return table;
    }

    private record Searched(LoadReport load, double recordsPerSecond) {}

    private static void add(Table table, String row, LoadReport load) {
        table.add(row, "p50, µs", latencyMicros(load, 50));
        table.add(row, "p99, µs", latencyMicros(load, 99));
        table.add(row, "p99.9, µs", latencyMicros(load, 99.9));
    }

    private static double latencyMicros(LoadReport load, double percentile) {
        return LoadReport.latencyMs(load.produced(), percentile) * 1_000;
    }

    private static void fill(Target broker) throws IOException {
        Orders.store(broker, 1);
        BatchBuilder builder = new BatchBuilder();
        for (int record = 0; record < RECORDS_PER_BATCH; record++) {
            builder.append(System.currentTimeMillis(), null, Orders.value(RECORD_BYTES));
        }
        ByteBuffer batch = builder.build();
        try (BrokerClient client = new BrokerClient(new InetSocketAddress(
                broker.settings().host(), broker.settings().port()))) {
            BrokerClient.Topic topic = client.topic(TOPIC, 1, Map.of());
            for (int sent = 0; sent < RECORDS; sent += RECORDS_PER_BATCH) {
                client.append(topic, 0, batch.duplicate());
            }
        }
    }

    private LoadReport produce(Target broker, double forSeconds) throws IOException, InterruptedException {
        return LoadRun.of(LoadOptions.parse(
                "--broker=" + broker.bootstrap(),
                "--topic=" + TOPIC,
                "--value-file=" + Files.write(folder.resolve("value"), Orders.value(RECORD_BYTES)),
                "--records=1",
                "--producers=1",
                "--depth=5",
                "--rate=" + REQUESTS_PER_SECOND,
                "--warm-up=0.5",
                "--seconds=" + forSeconds));
    }

    private Searched produceDuringSearch(Target broker, String console, double forSeconds)
            throws IOException, InterruptedException {
        AtomicBoolean isOver = new AtomicBoolean();
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<Double> rate = thread.submit(() -> search(console, isOver));
            LoadReport load;
            try {
                load = produce(broker, forSeconds);
            } finally {
                isOver.set(true);
            }
            return new Searched(load, rate.get());
        } catch (ExecutionException e) {
            throw new IOException("the search has failed", e);
        }
    }

    /** Asks for steps as the page does, and begins again at the end. Returns the decoded records per second. */
    private static double search(String console, AtomicBoolean isOver) throws IOException, Json.InvalidJsonException {
        String address = "http://" + console + "/api/topics/" + TOPIC + "/search?where=value.customer%3Dnobody&next=";
        long beganNanos = System.nanoTime();
        long decoded = 0;
        String next = "";
        while (!isOver.get()) {
            try (InputStream answer = URI.create(address + next).toURL().openStream()) {
                Map<String, Object> step = Json.object(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
                decoded += (Long) step.get("searched") - (Long) step.get("withoutField");
                next = Objects.toString(step.get("next"), "");
            }
        }
        if (decoded == 0) {
            throw new IOException("no record was decoded");
        }
        return decoded * 1e9 / (System.nanoTime() - beganNanos);
    }
}
