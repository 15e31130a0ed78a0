package io.ottla.bench.schemas;

import io.ottla.bench.proc.ProcessUsage;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Starts a node whose topic {@code _schemas} has many versions, and measures when it serves the last one, and its memory. */
record FullRegistry(Path folder, String heap, Duration idle) {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int POLL_MS = 10;
    private static final String MEMORY = "resident memory, MiB";

    Table measure(List<Integer> sizes, int rounds) throws IOException, InterruptedException {
        Map<Integer, TargetSettings> nodes = new TreeMap<>();
        nodes.put(0, filledWith(0));
        for (int versions : sizes) {
            nodes.put(versions, filledWith(versions));
        }
        Table table = new Table("versions", Table.Comparison.DIFFERENCE);
        for (int round = 0; round < rounds; round++) {
            for (Map.Entry<Integer, TargetSettings> node : nodes.entrySet()) {
                start(node.getValue(), node.getKey(), table);
            }
            try (Target broker = TargetKind.OTTLA.create(nodes.get(0))) {
                broker.start();
                table.add("without the listener", MEMORY, idleMib(broker));
                broker.stop();
            }
        }
        return table;
    }

    private TargetSettings filledWith(int versions) throws IOException {
        Path own = Files.createTempDirectory(folder, "versions");
        TargetSettings settings = TargetSettings.in(own).withOttlaHeap(heap);
        try (Target broker = TargetKind.OTTLA.create(settings)) {
            broker.start();
            Orders.store(broker, versions);
            broker.stop();
        }
        return settings;
    }

    private void start(TargetSettings settings, int versions, Table table) throws IOException, InterruptedException {
        String endpoint = settings.host() + ":" + FreePorts.pick();
        URI last = URI.create("http://" + endpoint + (versions == 0 ? "/subjects" : "/schemas/ids/" + versions));
        String row = String.format(Locale.ROOT, "%,d", versions);
        try (Target broker = TargetKind.OTTLA.create(settings.with("ottla.schemas.listener", endpoint))) {
            long startNanos = System.nanoTime();
            broker.launch();
            while (!answers(last)) {
                if (!broker.isRunning() || System.nanoTime() - startNanos > PATIENCE.toNanos()) {
                    throw new IOException("no answer from " + last + "; see " + broker.logFile());
                }
                Thread.sleep(POLL_MS);
            }
            table.add(row, "start to the registry's answer, ms", (System.nanoTime() - startNanos) / 1e6);
            table.add(row, MEMORY, idleMib(broker));
            broker.stop();
        }
    }

    private double idleMib(Target broker) throws InterruptedException {
        Thread.sleep(idle);
        return ProcessUsage.of(broker.pid()).residentKib() / 1024.0;
    }

    private static boolean answers(URI address) throws IOException {
        var connection = (HttpURLConnection) address.toURL().openConnection();
        connection.setReadTimeout((int) PATIENCE.toMillis());
        try {
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException notYet) {
            return false;
        } finally {
            connection.disconnect();
        }
    }
}
