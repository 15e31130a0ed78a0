package io.ottla.compat.cluster;

import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A consumer group in each node's network. Each group is one kcat, which has no {@code client.rack}. */
final class ZoneConsumers implements AutoCloseable {
    /** From {@code .ci/install-librdkafka}. That of Debian 12 sends no leader epochs, and so stays at the leaders. */
    static final Path LIBRDKAFKA = Path.of(
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
            "ottla/librdkafka/lib");

    /** Shorter than the five minutes after which a consumer leaves a follower by itself. */
    private static final Duration READ_WITHIN = Duration.ofMinutes(3);

    private final List<Process> processes = new ArrayList<>();
    private final List<Path> outputs = new ArrayList<>();

    /** Starts the groups at their committed offsets. Each adds the partition and offset of its records to a file. */
    ZoneConsumers(ProcessCluster cluster, String topic, Path folder) throws IOException {
        for (int id : cluster.ids()) {
            String group = topic + "-" + id;
            BrokerNetwork network = cluster.networks().ofNode(id).withVariables("LD_LIBRARY_PATH=" + LIBRDKAFKA);
            List<String> command = new ArrayList<>(network.launcher());
            command.addAll(List.of("kcat", "-b", cluster.bootstrap(), "-G", group, "-u", "-f", "%p %o\\n"));
            command.addAll(List.of("-X", "auto.offset.reset=earliest", "-E", topic));
            outputs.add(folder.resolve(group + ".out"));
            processes.add(new ProcessBuilder(command)
                    .redirectOutput(Redirect.appendTo(outputs.getLast().toFile()))
                    .redirectError(
                            Redirect.appendTo(folder.resolve(group + ".err").toFile()))
                    .start());
        }
    }

    /** Waits until each group has read so many different records, those of its earlier runs included. */
    void awaitRead(long records) {
        Await.until(
                READ_WITHIN,
                () -> records + " records in each group, which have " + counts(),
                () -> counts().stream().allMatch(count -> count == records));
    }

    private List<Long> counts() {
        return outputs.stream().map(ZoneConsumers::differentLines).toList();
    }

    private static long differentLines(Path output) {
        try (Stream<String> lines = Files.lines(output)) {
            return lines.distinct().count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets the groups commit their offsets, and leave. */
    @Override
    public void close() {
        processes.forEach(Process::destroy);
        for (Process process : processes) {
            process.onExit()
                    .completeOnTimeout(process, 1, TimeUnit.MINUTES)
                    .join()
                    .destroyForcibly();
        }
    }
}
