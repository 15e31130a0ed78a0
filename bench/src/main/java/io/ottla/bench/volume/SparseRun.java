package io.ottla.bench.volume;

import io.ottla.bench.proc.ProcessUsage;
import io.ottla.bench.volume.Report.Unit;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Fills a {@link SparseNode}, and reports the medians of some rounds. Each round starts the node cleanly, and uses it.
 * Then the node is killed and started once, and retention deletes a part of the logs for each round. A wrong response ends the run.
 */
final class SparseRun {
    private static final Figure CLEAN_START =
            new Figure("clean start: time until all partitions serve", Unit.MILLISECONDS, OptionalLong.of(5_000));
    private static final Figure CLEAN_MEMORY =
            new Figure("clean start: peak of resident memory", Unit.BYTES, OptionalLong.of(256_000_000));
    private static final Figure USED_MEMORY =
            new Figure("peak of resident memory after all this", Unit.BYTES, OptionalLong.of(256_000_000));

    private final SparseNode node;
    private final Patience patience;
    private final Map<Figure, List<Long>> values = new LinkedHashMap<>();

    private record Figure(String name, Unit unit, OptionalLong goal) {}

    SparseRun(SparseNode node, Patience patience) {
        this.node = node;
        this.patience = patience;
    }

    void run(int rounds, Report report) throws InterruptedException {
        try {
            noteTime("time to write the logs", () -> node.fill(patience));
            note("logs", Unit.BYTES, sum(SparseLog::sizeBytes));
            note("segments", Unit.COUNT, sum(SparseLog::segments));
            for (int round = 0; round < rounds; round++) {
                startCleanly();
                use(ageAt(round, rounds));
            }
            startAfterKill();
            for (int round = 0; round < rounds; round++) {
                expireOlderThan(ageAt(round, rounds));
            }
            reportMedians(report);
        } catch (IOException | ExecutionException | RuntimeException | AssertionError failure) {
            reportMedians(report);
            report.failed(failure);
        }
    }

    /** With three rounds: three, two and one quarter of the logs' age. */
    private static long ageAt(int round, int rounds) {
        return SparseLog.AGE.toMillis() * (rounds - round) / (rounds + 1);
    }

    private void startCleanly() throws IOException, InterruptedException, ExecutionException {
        if (node.process().isRunning()) {
            node.process().stop();
        }
        node.evictFiles();
        note(CLEAN_START, timeMs(this::startAndRead));
        note(CLEAN_MEMORY, peakBytes());
    }

    private void startAfterKill() throws IOException, InterruptedException, ExecutionException {
        node.killAsIfWritten();
        node.evictFiles();
        noteTime("after a kill: time until all partitions serve", this::startAndRead);
        note("after a kill: peak of resident memory", Unit.BYTES, peakBytes());
        note("after a kill: bytes above the recovery points", Unit.BYTES, sum(SparseRun::activeBytes));
    }

    private static long activeBytes(SparseLog log) {
        return (log.endOffset() - log.baseOffsetOf(log.endOffset() - 1))
                * log.batch().sizeBytes();
    }

    private void startAndRead() throws InterruptedException {
        node.process().start();
        try (SparseClient client = new SparseClient(node, patience)) {
            client.read(node.logs(), log -> log.endOffset() - 1);
        }
    }

    private void use(long ageMs) throws IOException, InterruptedException, ExecutionException {
        try (SparseClient client = new SparseClient(node, patience)) {
            noteTime("a time in all partitions", () -> client.lookUp(System.currentTimeMillis() - ageMs));
            SparseLog replayed = node.logs().getLast();
            long fromOffset = replayed.endOffset() * 15 / 16;
            noteTime("replay: time", () -> client.read(List.of(replayed), log -> fromOffset));
            note(
                    "replay: bytes",
                    Unit.BYTES,
                    (replayed.endOffset() - fromOffset) * replayed.batch().sizeBytes());
        }
        if (node.process().kind() == TargetKind.OTTLA) {
            noteTime("ottla status", this::askStatus);
            noteTime("five pages of the console", () -> askConsole(System.currentTimeMillis() - ageMs));
        }
        note(USED_MEMORY, peakBytes());
    }

    /** The disk of this machine may be nearly full. */
    private void askStatus() {
        List<String> command = Founding.BY_OTTLA.command(List.of(
                "status",
                "--ignore=disk-fills,single-replica",
                "--bootstrap-server",
                node.process().bootstrap()));
        ToolResult result = ToolProcess.run(command, null, patience.limit());
        if (!result.text().startsWith("All is well")) {
            throw new IllegalStateException(
                    "ottla status has printed: " + result.text().strip());
        }
    }

    private void askConsole(long timestampMs) throws IOException, InterruptedException {
        String topic = "/api/topics/" + SparseNode.SMALL_BATCHES.topic();
        List<String> paths = List.of(
                "/api/now", "/api/cluster", "/api/topics?sort=size", topic, topic + "/messages?time=" + timestampMs);
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (String path : paths) {
                var response = client.send(
                        HttpRequest.newBuilder(node.console(path)).build(), HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() != 200) {
                    throw new IllegalStateException("the console has refused " + path + ": " + response.body());
                }
            }
        }
    }

    /** Writes to another partition meanwhile. */
    private void expireOlderThan(long retentionMs) throws IOException, InterruptedException, ExecutionException {
        ToLongFunction<SparseLog> startOffset =
                log -> log.baseOffsetOf(log.offsetAt(System.currentTimeMillis() - retentionMs));
        long filesBefore = segmentFiles();
        LongAccumulator longestMs = new LongAccumulator(Math::max, 0);
        try (Admin admin = Admin.create(node.connection());
                SparseClient client = new SparseClient(node, patience);
                var producer = new KafkaProducer<>(node.connection(), new StringSerializer(), new StringSerializer())) {
            Trial write = () -> producer.send(new ProducerRecord<>(SparseNode.FRESH.topic(), "a record"))
                    .get();
            write.run();
            long keptFiles = sum(log -> log.segmentsFrom(startOffset.applyAsLong(log)));
            noteTime("retention: time until the files are gone", () -> {
                setRetention(admin, retentionMs);
                patience.await("the deletion of segments", () -> {
                    longestMs.accumulate(timeMs(write));
                    return client.haveStart(startOffset) && segmentFiles() <= keptFiles;
                });
            });
        }
        note("retention: deleted segments", Unit.COUNT, filesBefore - segmentFiles());
        note("retention: longest wait of other writes", Unit.MILLISECONDS, longestMs.get());
        note("retention: peak of resident memory", Unit.BYTES, peakBytes());
    }

    /** Changes the default of all topics. */
    private static void setRetention(Admin admin, long retentionMs) throws InterruptedException, ExecutionException {
        var change = new AlterConfigOp(
                new ConfigEntry("log.retention.ms", Long.toString(retentionMs)), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                .all()
                .get();
    }

    /** Counts the files of segments, including those that wait for their deletion. */
    private long segmentFiles() throws IOException {
        long count = 0;
        for (SparseLog log : node.logs()) {
            try (Stream<Path> files = Files.list(node.folderOf(log.partition()))) {
                count += files.filter(file -> file.getFileName().toString().contains(".log"))
                        .count();
            }
        }
        return count;
    }

    private long sum(ToLongFunction<SparseLog> ofLog) {
        return node.logs().stream().mapToLong(ofLog).sum();
    }

    private long peakBytes() {
        return ProcessUsage.of(node.process().pid()).residentPeakKib() * 1024;
    }

    private static long timeMs(Trial step) throws IOException, InterruptedException, ExecutionException {
        long beganNanos = System.nanoTime();
        step.run();
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
    }

    private void noteTime(String name, Trial step) throws IOException, InterruptedException, ExecutionException {
        note(name, Unit.MILLISECONDS, timeMs(step));
    }

    private void note(String name, Unit unit, long value) {
        note(new Figure(name, unit, OptionalLong.empty()), value);
    }

    private void note(Figure figure, long value) {
        values.computeIfAbsent(figure, first -> new ArrayList<>()).add(value);
    }

    private void reportMedians(Report report) {
        values.forEach((figure, measured) -> {
            long median = measured.stream().sorted().toList().get(measured.size() / 2);
            figure.goal()
                    .ifPresentOrElse(
                            goal -> report.atMost(figure.name(), figure.unit(), median, goal),
                            () -> report.note(figure.name(), figure.unit(), median));
        });
    }
}
