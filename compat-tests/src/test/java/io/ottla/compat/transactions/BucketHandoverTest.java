package io.ottla.compat.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Await;
import io.ottla.compat.FolderOwner;
import io.ottla.compat.Installation;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ottla, and Kafka with Aiven's plug-in, read the transactions that the other has uploaded and removed from the disk. */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class BucketHandoverTest {
    private static final TopicPartition PARTITION = new TopicPartition("tiered", 0);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Map<String, String> TIERED = Map.of(
            "remote.storage.enable",
            "true",
            "internal.segment.bytes",
            "500",
            "index.interval.bytes",
            "100",
            "local.retention.ms",
            "500");

    /** The plug-in needs this class, which Kafka 4.4 has moved. */
    private static final String STAND_IN = """
            package org.apache.kafka.common.utils;

            public class ByteBufferInputStream extends java.io.ByteArrayInputStream {
                public ByteBufferInputStream(java.nio.ByteBuffer bytes) {
                    super(new byte[bytes.remaining()]);
                    bytes.get(buf);
                }
            }
            """;

    @TempDir
    private Path folder;

    private final List<String> committed = new ArrayList<>();

    @Test
    void aBucketOfKafkaMovesToOttlaAndBack() throws IOException {
        handOver(FolderOwner.REFERENCE, FolderOwner.OTTLA);
    }

    @Test
    void aBucketOfOttlaMovesToKafkaAfterAnExport() throws IOException {
        handOver(FolderOwner.OTTLA, FolderOwner.REFERENCE);
    }

    private void handOver(FolderOwner first, FolderOwner second) throws IOException {
        TargetSettings settings = settings();
        try (Target target = first.create(settings)) {
            target.start();
            Clients.createTopic(target, PARTITION.topic(), 1, TIERED);
            upload(target);
            run(target, first == FolderOwner.OTTLA ? List.of("remote", "export") : List.of("move-check"));
            target.stop();
        }
        for (FolderOwner next : List.of(second, first)) {
            try (Target target = next.create(settings)) {
                target.start();
                upload(target);
                assertThat(Transactional.committed(target, PARTITION.topic())).isEqualTo(committed);
                assertThat(Transactional.uncommitted(target, PARTITION.topic())).hasSize(2 * committed.size());
                target.stop();
            }
        }
    }

    private TargetSettings settings() throws IOException {
        Path classes = Files.createDirectory(folder.resolve("classes"));
        Path source = Files.writeString(folder.resolve("ByteBufferInputStream.java"), STAND_IN);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
                .isZero();
        return TargetSettings.in(folder)
                .with("remote.log.storage.system.enable", "true")
                .with("remote.log.storage.manager.class.name", "io.aiven.kafka.tieredstorage.RemoteStorageManager")
                .with(
                        "remote.log.storage.manager.class.path",
                        classes + File.pathSeparator + Installation.referenceClassPath("aiven"))
                .with("remote.log.metadata.manager.listener.name", "PLAINTEXT")
                .with("remote.log.manager.task.interval.ms", "300")
                .with("rlmm.config.remote.log.metadata.topic.replication.factor", "1")
                .with("rlmm.config.remote.log.metadata.topic.min.isr", "1")
                .with(
                        "rsm.config.storage.backend.class",
                        "io.aiven.kafka.tieredstorage.storage.filesystem.FileSystemStorage")
                .with(
                        "rsm.config.storage.root",
                        Files.createDirectory(folder.resolve("bucket")).toString())
                .with("rsm.config.key.prefix", "prod/")
                .with("rsm.config.chunk.size", "4194304")
                .with("transaction.state.log.num.partitions", "1")
                .with("log.initial.task.delay.ms", "100")
                .with("log.retention.check.interval.ms", "300");
    }

    /** Commits and aborts transactions in turn, and waits until their records are in the bucket only. */
    private void upload(Target target) {
        try (Producer<String, String> producer = Transactional.ready(target, "writer");
                Admin admin = Clients.admin(target)) {
            for (int i = 0; i < 4; i++) {
                producer.beginTransaction();
                Transactional.send(producer, PARTITION.topic(), 0, "aborted");
                producer.flush();
                producer.abortTransaction();
                committed.add("committed-" + committed.size());
                producer.beginTransaction();
                Transactional.send(producer, PARTITION.topic(), 0, committed.getLast());
                producer.commitTransaction();
            }
            Await.until(
                    PATIENCE,
                    () -> "an empty local log",
                    () -> offset(admin, OffsetSpec.earliestLocal()) == offset(admin, OffsetSpec.latest()));
        }
    }

    private static long offset(Admin admin, OffsetSpec which) {
        return Clients.get(admin.listOffsets(Map.of(PARTITION, which)).partitionResult(PARTITION))
                .offset();
    }

    private void run(Target target, List<String> command) {
        List<String> arguments = new ArrayList<>(command);
        arguments.add("--bootstrap-server=" + target.bootstrap());
        arguments.add("--config=" + folder.resolve("server.properties"));
        ToolResult result = ToolProcess.run(Founding.BY_OTTLA.command(arguments), null, PATIENCE);
        assertThat(result.exitCode()).as(result.toString()).isZero();
    }
}
