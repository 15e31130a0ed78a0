package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.recovery.DroppedPages;
import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.FilePool;
import io.ottla.wire.batch.BatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The verdict of a recovery on each kind of loss, with other replicas and without. The log had the offsets 0 to 7, in
 * segments at 0, 2, 4 and 6. All were flushed and committed, and the process was killed, unless a row says otherwise.
 *
 * <p>A verdict has the log's start and end, its trust, its damaged offsets, and the {@link #WARNINGS}.
 */
class LossTableTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Path FOLDER = Path.of("/data/t-0").toAbsolutePath();
    private static final Map<String, Pattern> WARNINGS = Map.of(
            "copies", Pattern.compile("from offset (\\d+) to (\\d+): a segment in .* from another replica"),
            "journal", Pattern.compile("(t)-(0) may lack flushed records"),
            "gone", Pattern.compile("from offset (\\d+) to (\\d+): they are missing"),
            "gap", Pattern.compile("has no records from offset (\\d+) to (\\d+)"));

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # case                       | steps                                                 | with other replicas                           | single replica
        nothing, after a stop        | stop                                                  | 0-8 SURE                                      | 0-8 SURE
        nothing, after a kill        | flushed 0                                             | 0-8 SURE                                      | 0-8 SURE
        start: by the list           | stop, lose 0                                          | 0-8 SURE [0 to 1] copies 0-1 gap 0-1          | 2-8 SURE gone 0-1
        start: without the list      | delete segment-list, lose 0                           | 0-8 SURE [0 to 1] copies 0-1 gap 0-1          | 2-8 SURE
        start: by index files        | trust NONE, lose 0.log                                | 0-8 SURE [0 to 1] copies 0-1 gap 0-1          | 2-8 SURE
        start: by list and indexes   | lose 0, lose 2.log                                    | 0-8 SURE [0 to 3] copies 0-3 gap 0-3          | 4-8 SURE
        start: by the checkpoint     | stop, trust LOG_START, lose 0                         | 0-8 SURE [0 to 1] copies 0-1 gap 0-1          | 2-8 SURE gone 0-1
        start: by the epochs         | stop, trust NONE, lose 0                              | 2-8 SURE gone 0-1                             | 2-8 SURE gone 0-1
        start: by epochs and indexes | stop, trust NONE, lose 0, lose 2.log                  | 2-8 SURE [2 to 3] copies 2-3 gone 0-1 gap 2-3 | 4-8 SURE gone 0-3
        start: maybe by retention    | trust NONE, lose 0                                    | 2-8 SURE                                      | 2-8 SURE
        start: deleted records       | stop, start 2, lose 0.log                             | 2-8 SURE                                      | 2-8 SURE
        start: within a lost segment | stop, start 1, lose 0                                 | 1-8 SURE [1 to 1] copies 1-1 gap 1-1          | 2-8 SURE gone 1-1
        tiered: in the bucket        | tier, stop, trust LOG_START, lose 0                   | 0-8 SURE                                      | 0-8 SURE
        tiered: by the list          | tier, stop, lose 0                                    | 0-8 SURE [0 to 1] copies 0-1 gap 0-1          | 0-8 SURE
        tiered: without the list     | tier, delete segment-list, lose 0, lose 2, lose 4     | 0-8 SURE                                      | 0-8 SURE
        tiered: marked start         | tier, trust NONE, lose 0, mark 1                      | 1-8 SURE                                      | 1-8 SURE
        tiered: mark above the disk  | tier, trust NONE, lose 0, mark 3                      | 2-8 SURE                                      | 2-8 SURE
        tiered: first snapshot       | tier, stop, trust NONE, lose 0, lose 2.snapshot       | 0-8 SURE [2 to 2]                             | 0-8 SURE
        all: flushed                 | lose 0, lose 2, lose 4, lose 6                        | 0-0 SHORT gone 0-7                            | 0-0 SURE gone 0-7
        all: unflushed               | flushed 0, trust NONE, lose 0, lose 2, lose 4, lose 6 | 0-0 SHORT                                     | 0-0 SURE
        all: before the start        | start 9, flushed 10, committed 0, trust NONE          | 9-9 SHORT gone 9-9                            | 9-9 SURE gone 9-9
        middle: by the list          | stop, lose 2                                          | 0-8 SURE [2 to 3] copies 2-3                  | 0-8 SURE
        middle: by index files       | stop, trust NONE, lose 2.log                          | 0-8 SURE [2 to 3] copies 2-3                  | 0-8 SURE
        middle: shorter than listed  | stop, shorten 2                                       | 0-8 SURE [3 to 3] copies 3-3                  | 0-8 SURE
        middle: damaged batch        | stop, tear 2, lose 2.index                            | 0-8 SURE [3 to 3] gap 3-3                     | 0-8 SURE gap 3-3
        middle: unflushed            | flushed 0, trust NONE, shorten 2                      | 0-3 SHORT                                     | 0-8 SURE gap 3-3
        end: torn batch              | flushed 6, tear 6                                     | 0-7 UNSURE                                    | 0-7 SURE
        end: by the index            | index, forget stop, flushed 6, shorten 6, lose 8      | 0-7 UNSURE                                    | 0-7 SURE
        end: by a snapshot           | stop, flushed 0, shorten 6                            | 0-7 UNSURE                                    | 0-7 SURE
        end: by the recovery point   | committed 0, shorten 6                                | 0-7 SHORT gone 7-7                            | 0-7 SURE gone 7-7
        end: by the high watermark   | flushed 6, committed 8, shorten 6                     | 0-7 SHORT                                     | 0-7 SURE
        end: by the list             | flushed 6, lose 6                                     | 0-6 SHORT                                     | 0-6 SURE
        end: by a lost journal       | flushed 6, shorten 6, create journaled-6-1f           | 0-7 UNSURE journal t-0                        | 0-7 SURE journal t-0
        end: without a sign          | flushed 6, shorten 6                                  | 0-7 SURE                                      | 0-7 SURE
        """)
    void aLossGetsItsVerdict(String name, String steps, String withOtherReplicas, String alone) throws IOException {
        assertThat(new Folder(steps).recover(true)).as("with other replicas").isEqualTo(withOtherReplicas);
        assertThat(new Folder(steps).recover(false)).as("single replica").isEqualTo(alone);
    }

    private static final class Folder {
        private final Map<String, String> configs = new HashMap<>();
        private final SimulatedDisk disk;
        private LogCheckpoint checkpoint = LogCheckpoint.NONE.withRecoveryPoint(8);
        private long highWatermark = 8;
        private Set<Kept> kept = EnumSet.of(Kept.SEGMENT_LIST, Kept.LOG_START);
        private boolean isStopped;

        Folder(String steps) throws IOException {
            configs.put("remote.storage.enable", String.valueOf(steps.startsWith("tier")));
            configs.put("index.interval.bytes", steps.startsWith("index") ? "1" : "4096");
            isStopped = steps.contains("stop");
            disk = written();
            for (String step : steps.split(", ", -1)) {
                String[] words = step.split(" ", -1);
                if (words.length > 1) {
                    take(words[0], words[1]);
                }
            }
        }

        private SimulatedDisk written() throws IOException {
            SimulatedDisk first = new SimulatedDisk(1);
            first.createFolders(FOLDER);
            LogConfig config = LogConfig.of(configs);
            PartitionLog log = new PartitionLog(
                    LogRecovery.recover(
                            first, RecoveryRequest.ofNew(PARTITION, FOLDER, config, ProducerSettings.DEFAULTS, 0)),
                    config,
                    new LogEnvironment(new FilePool(first, 16), new PendingDeletions(), new Random(1)));
            log.health().watch(() -> {});
            for (int offset = 0; offset < 8; offset++) {
                if (offset % 2 == 0) {
                    log.roll(0);
                }
                log.stage(batch(), AppendOrigin.CLIENT, 0, 0);
                log.write();
            }
            log.flushes().flushAll();
            if (isStopped) {
                log.closing().close();
            }
            return first.afterKill();
        }

        private static ByteBuffer batch() {
            return new BatchBuilder().append(0, null, new byte[1]).build();
        }

        private void take(String step, String value) throws IOException {
            switch (step) {
                case "trust" -> kept = value.equals("NONE") ? Set.of() : Set.of(Kept.valueOf(value));
                case "forget" -> isStopped = false;
                case "start" -> checkpoint = checkpoint.withLogStartOffset(Long.parseLong(value));
                case "committed" -> highWatermark = Long.parseLong(value);
                case "flushed" -> {
                    highWatermark = Long.parseLong(value);
                    checkpoint = checkpoint.withRecoveryPoint(highWatermark);
                }
                case "mark" ->
                    disk.open(FOLDER.resolve("log-start-" + value), Disk.Mode.CREATE)
                            .close();
                case "delete" -> disk.delete(FOLDER.resolve(value));
                case "empty", "create" -> AtomicFile.replace(disk, FOLDER.resolve(value), ByteBuffer.allocate(0));
                case "lose" -> lose(value);
                case "tear" -> cut(value, 1);
                case "shorten" -> cut(value, batch().remaining());
                default -> throw new IllegalArgumentException(step);
            }
        }

        /** Deletes one file of a segment, or all of them. */
        private void lose(String name) throws IOException {
            for (String file : disk.list(FOLDER)) {
                if (file.startsWith("0".repeat(19) + name)) {
                    disk.delete(FOLDER.resolve(file));
                }
            }
        }

        private void cut(String segment, int bytes) throws IOException {
            try (DiskFile file = disk.open(FOLDER.resolve("0".repeat(19) + segment + ".log"), Disk.Mode.WRITE)) {
                file.truncate(file.size() - bytes);
            }
        }

        String recover(boolean hasOtherReplicas) {
            RecoveryRequest request = new RecoveryRequest(
                    PARTITION,
                    FOLDER,
                    LogConfig.of(configs),
                    ProducerSettings.DEFAULTS,
                    checkpoint,
                    isStopped,
                    0,
                    DroppedPages.NONE);
            ExpectedLog expected = new ExpectedLog(LogCondition.SOUND, highWatermark, 0, kept);
            try (LogLines lines = new LogLines("io.ottla.storage.log")) {
                RecoveredLog log =
                        LogRecovery.recover(disk, request, hasOtherReplicas ? Optional.of(expected) : Optional.empty());
                StringJoiner verdict = new StringJoiner(" ")
                        .add(log.checkpoint().logStartOffset() + "-" + log.logEndOffset())
                        .add(log.health().trust().name());
                if (log.health().isDamaged()) {
                    verdict.add(log.health().damage().toString());
                }
                for (String line : lines.warnings()) {
                    WARNINGS.forEach((name, pattern) -> pattern.matcher(line)
                            .results()
                            .forEach(found -> verdict.add(name + " " + found.group(1) + "-" + found.group(2))));
                }
                return verdict.toString();
            }
        }
    }
}
