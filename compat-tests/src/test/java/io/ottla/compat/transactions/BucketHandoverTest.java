package io.ottla.compat.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.AivenPlugin;
import io.ottla.compat.FolderOwner;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ottla, and Kafka with Aiven's plug-in, read the transactions that the other has uploaded and removed from the disk. */
@Tag("long")
class BucketHandoverTest {
    private static final TopicPartition PARTITION = new TopicPartition("tiered", 0);
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    private final List<String> committed = new ArrayList<>();

    @Test
    void aBucketOfKafkaMovesToOttlaAndBack() throws IOException {
        // The plug-in's README has such quotes, and Kafka keeps them.
        handOver(FolderOwner.REFERENCE, FolderOwner.OTTLA, "\"shop/live/\"");
    }

    @Test
    void aBucketOfOttlaMovesToKafkaAfterAnExport() throws IOException {
        handOver(FolderOwner.OTTLA, FolderOwner.REFERENCE, "prod/");
    }

    @Test
    void kafkaDoesNotStartWithoutTheExport() throws IOException {
        TargetSettings settings = AivenPlugin.addTo(TargetSettings.in(folder), folder);
        try (Target ottla = FolderOwner.OTTLA.create(settings)) {
            ottla.start();
            Clients.createTopic(ottla, PARTITION.topic(), 1, AivenPlugin.TIERED);
            upload(ottla);
            ottla.stop();
        }
        try (Target kafka = FolderOwner.REFERENCE.create(settings)) {
            assertThatThrownBy(kafka::start);
            assertThat(kafka.logFile()).content().contains("run_ottla_remote_export_before_starting_kafka");
        }
        try (Target ottla = FolderOwner.OTTLA.create(settings)) {
            ottla.start();
            assertThat(Transactional.committed(ottla, PARTITION.topic())).isEqualTo(committed);
        }
    }

    private void handOver(FolderOwner first, FolderOwner second, String prefix) throws IOException {
        TargetSettings settings =
                AivenPlugin.addTo(TargetSettings.in(folder), folder).with("rsm.config.key.prefix", prefix);
        try (Target target = first.create(settings)) {
            target.start();
            Clients.createTopic(target, PARTITION.topic(), 1, AivenPlugin.TIERED);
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
            AivenPlugin.awaitAllRemote(admin, PARTITION);
        }
    }

    private void run(Target target, List<String> command) {
        List<String> arguments = new ArrayList<>(command);
        arguments.add("--bootstrap-server=" + target.bootstrap());
        arguments.add("--config=" + folder.resolve("server.properties"));
        ToolResult result = ToolProcess.run(Founding.BY_OTTLA.command(arguments), null, PATIENCE);
        assertThat(result.exitCode()).as(result.toString()).isZero();
    }
}
