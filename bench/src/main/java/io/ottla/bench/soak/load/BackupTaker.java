package io.ottla.bench.soak.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.bench.aged.AgedTopics;
import io.ottla.bench.soak.history.Event.BackupFailed;
import io.ottla.bench.soak.history.Event.Remark;
import io.ottla.bench.soak.history.Event.Restored;
import io.ottla.compat.tool.BackupCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Keeps {@code ottla backup create} running, and kills it now and then. At the end, it restores some of its points. */
final class BackupTaker implements Workload {
    private static final Pattern COMPLETE_POINT =
            Pattern.compile("\"timeMs\":(\\d+),\"complete\":true,\"endTime\":\"([^\"]+)");
    private static final int LOOK_MS = 200;
    private static final int MEAN_LIFE_MS = 60_000;

    /** A complete point, and the time that its run took. */
    private record Point(long epochMs, String endTime, long runMs) {}

    private final Stage stage;
    private final BackupCommand backup;
    private final Path errors;
    private final List<Point> points = new ArrayList<>();
    private final LongAdder saved;
    private final LongAdder restored;

    BackupTaker(Stage stage) {
        this.stage = stage;
        saved = stage.counter("complete points of the backup");
        restored = stage.counter("records restored from the backup");
        errors = stage.folder().resolve("backup.log");
        Properties client = new Properties();
        stage.settings(Map.of()).forEach((key, value) -> client.setProperty(key, value.toString()));
        Path file = stage.folder().resolve("backup.properties");
        try (Writer text = Files.newBufferedWriter(file)) {
            client.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        backup = BackupCommand.at(stage.folder().resolve("backup").toString())
                .on(client.getProperty("bootstrap.servers"))
                .with("--command-config", file.toString());
    }

    @Override
    public void live(Life life) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(
                backup.line("create", "--every", 3 * stage.slowdown() + "s", "--exclude", AgedTopics.NAMES, "--json"));
        builder.environment().put("OTTLA_OPTS", "-XX:TieredStopAtLevel=1");
        Process command = builder.redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()))
                .start();
        Thread atExit = new Thread(command::destroyForcibly, "end of the backup");
        Runtime.getRuntime().addShutdownHook(atExit);
        try (BufferedReader results = command.inputReader(UTF_8)) {
            watch(command, results, life);
        } finally {
            command.destroyForcibly().onExit().join();
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
    }

    private void watch(Process command, BufferedReader results, Life life) throws IOException, InterruptedException {
        int pointsBefore = points.size();
        while (command.isAlive()) {
            if (!life.goesOnAfter(LOOK_MS) || life.oneIn(MEAN_LIFE_MS / LOOK_MS)) {
                return;
            }
            if (results.ready() && addPoint(results.readLine())) {
                life.progressed();
            }
        }
        // The command may only give up in its first run.
        if (points.size() > pointsBefore || command.exitValue() != 1) {
            stage.note(new BackupFailed("the command has ended with " + command.exitValue() + "; see " + errors));
        }
        throw new IOException("the backup has ended by itself");
    }

    /** Returns false unless the run has left a complete point. */
    private boolean addPoint(String result) {
        Matcher point = COMPLETE_POINT.matcher(result);
        if (!point.find()) {
            stage.note(new Remark("the backup has no complete point: " + result));
            return false;
        }
        long epochMs = Long.parseLong(point.group(1));
        points.add(new Point(epochMs, point.group(2), System.currentTimeMillis() - epochMs));
        saved.increment();
        return true;
    }

    /** The slowest run has most likely met a fault. The last one builds on all others. */
    @Override
    public void finish() {
        try {
            addPoint(backup.run("create", "--exclude", AgedTopics.NAMES, "--json"));
            backup.run("validate", "--deep");
            Point slowest = Collections.max(points, Comparator.comparingLong(Point::runMs));
            Stream.of(slowest, points.get(points.size() / 2), points.getLast())
                    .distinct()
                    .forEach(this::restore);
        } catch (IllegalStateException failure) {
            stage.note(new BackupFailed(failure.getMessage()));
        }
    }

    private void restore(Point point) {
        long beganMs = System.currentTimeMillis();
        String suffix = "-at-" + point.epochMs();
        List<Topic> topics = stage.lastingTopics();
        String names = topics.stream()
                .map(topic -> topic.name() + "=" + topic.name() + suffix)
                .collect(Collectors.joining(","));
        backup.run("restore", "--topic", names, "--to-datetime", point.endTime());
        try (Receiver receiver = new Receiver(stage, "restored", Map.of("fetch.max.wait.ms", 10))) {
            for (TopicPartition log : topics.stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .toList()) {
                var copy = new TopicPartition(log.topic() + suffix, log.partition());
                stage.insist("the records of " + copy, () -> {
                    var records = readAll(receiver.consumer(), copy);
                    long agedMs = point.runMs() + System.currentTimeMillis() - beganMs;
                    stage.note(new Restored(
                            log.toString(), point.epochMs(), agedMs, Payloads.offsets(records), Payloads.ids(records)));
                    restored.add(records.size());
                    return true;
                });
            }
        }
    }

    /** Reads up to the high watermark, so a transaction that was left open shows as a timeout. */
    private List<ConsumerRecord<Long, byte[]>> readAll(Consumer<Long, byte[]> consumer, TopicPartition log)
            throws ExecutionException, InterruptedException {
        long end = stage.admin()
                .listOffsets(Map.of(log, OffsetSpec.latest()))
                .partitionResult(log)
                .get()
                .offset();
        consumer.assign(List.of(log));
        consumer.seekToBeginning(List.of(log));
        List<ConsumerRecord<Long, byte[]>> records = new ArrayList<>();
        long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (consumer.position(log) < end) {
            if (System.nanoTime() - endNanos > 0) {
                throw new TimeoutException(log + " stands at offset " + consumer.position(log) + ", before " + end);
            }
            records.addAll(consumer.poll(Receiver.POLL).records(log));
        }
        return records;
    }
}
