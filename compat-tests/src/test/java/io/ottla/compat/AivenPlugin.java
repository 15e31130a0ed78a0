package io.ottla.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** For tests: tiered storage with settings that Ottla and Kafka with Aiven's plug-in both take. */
public final class AivenPlugin {
    public static final Map<String, String> TIERED = Map.of(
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
                    bytes.duplicate().get(buf);
                }
            }
            """;

    private AivenPlugin() {}

    /** @param folder gets the bucket */
    public static TargetSettings addTo(TargetSettings settings, Path folder) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        Path source = Files.writeString(folder.resolve("ByteBufferInputStream.java"), STAND_IN);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
                .isZero();
        return settings.with("remote.log.storage.system.enable", "true")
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
                        Files.createDirectories(folder.resolve("bucket")).toString())
                .with("rsm.config.key.prefix", "prod/")
                .with("rsm.config.chunk.size", "4194304")
                .with("transaction.state.log.num.partitions", "1")
                .with("log.initial.task.delay.ms", "100")
                .with("log.retention.check.interval.ms", "300");
    }

    public static void awaitAllRemote(Admin admin, TopicPartition partition) {
        Await.until(
                Duration.ofMinutes(3),
                () -> "an empty local log",
                () -> offset(admin, partition, OffsetSpec.earliestLocal())
                        == offset(admin, partition, OffsetSpec.latest()));
    }

    private static long offset(Admin admin, TopicPartition partition, OffsetSpec which) {
        return Clients.get(admin.listOffsets(Map.of(partition, which)).partitionResult(partition))
                .offset();
    }
}
