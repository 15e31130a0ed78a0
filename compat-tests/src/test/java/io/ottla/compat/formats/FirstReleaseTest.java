package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.FolderOwner;
import io.ottla.compat.Installation;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Brokers of Ottla and Kafka use a data folder of Ottla's first release, one after the other. Each broker finds all
 * data in the folder, and continues the groups and the transactional id that are stored there. {@code StoredFolderTest}
 * tells how the folder was made.
 */
class FirstReleaseTest {
    private static final String STORED = "broker/embed/src/test/resources/datafolder/format-1.zip";
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final long FIRST_RECORD_MS = 1_760_000_000_000L;
    private static final long BETWEEN_SEGMENTS_MS = 10_000;
    private static final String NEVER = Integer.toString(Integer.MAX_VALUE);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.FolderOwner#handovers")
    void eachBrokerFindsTheDataOfTheFirstRelease(List<FolderOwner> chain, boolean killed) throws Exception {
        TargetSettings settings = TargetSettings.in(folder)
                .withQuickGroups()
                .with("log.cleaner.enable", "false")
                .with("offsets.retention.minutes", NEVER)
                .with("transactional.id.expiration.ms", NEVER);
        unpack(Installation.root().resolve(STORED), settings.dataFolder());
        Contents left = null;
        for (FolderOwner owner : chain) {
            try (Target target = owner.create(settings)) {
                target.start();
                Contents found = Contents.of(target);
                if (left == null) {
                    assertRecords(found);
                    assertConfigs(found);
                } else {
                    assertThat(found).isEqualTo(left);
                }
                assertGroupContinues(target, "classic");
                assertGroupContinues(target, "consumer");
                assertTransactionalIdContinues(target);
                left = Contents.of(target);
                if (killed) {
                    target.kill();
                } else {
                    target.stop();
                }
            }
        }
    }

    private static void unpack(Path zip, Path to) throws IOException {
        try (ZipInputStream entries = new ZipInputStream(Files.newInputStream(zip))) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                Path file = to.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(entries, file);
            }
        }
    }

    private static void assertRecords(Contents found) {
        assertThat(found.topics()).containsOnlyKeys("events", "payments", "state");
        assertThat(found.topics().get("events").records())
                .containsExactly(IntStream.range(0, 6)
                        .mapToObj(i -> record(i, i, "null event " + i))
                        .toList());
        // This topic was compacted when the folder was made. Each record had its own segment. Compaction ignored the
        // last one, which has offset 5. In the others, it kept the newest value of each key.
        assertThat(found.topics().get("state").records())
                .containsExactly(List.of(
                        record(3, 3, "key 1 value 3"), record(4, 4, "key 0 value 4"), record(5, 5, "key 1 value 5")));
        // Between the two payments, a transaction was aborted.
        List<String> payments = List.of(record(0, 0, "null paid"), record(4, 0, "null paid again"));
        assertThat(found.topics().get("payments").records()).containsExactly(payments, payments);
    }

    private static String record(int offset, int segment, String keyAndValue) {
        long timestampMs = FIRST_RECORD_MS + segment * BETWEEN_SEGMENTS_MS;
        return offset + " CreateTime@" + timestampMs + " epoch 0 [] " + keyAndValue;
    }

    private static void assertConfigs(Contents found) {
        assertThat(found.topics().get("events").configs())
                .containsEntry("segment.ms", "1000")
                .containsEntry("retention.ms", "-1");
        assertThat(found.topics().get("state").configs()).containsEntry("cleanup.policy", "compact");
        assertThat(found.configs().configs().get(new ConfigResource(ConfigResource.Type.BROKER, "")))
                .containsEntry("log.cleaner.threads", "2");
        assertThat(found.configs().quotas())
                .containsExactly(Map.entry(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "greedy")),
                        Map.of("producer_byte_rate", 1e6)));
    }

    /** The group has its committed offset, and a new member starts there. */
    private static void assertGroupContinues(Target target, String protocol) {
        String group = protocol + "-group";
        try (Admin admin = Clients.admin(target);
                Consumer<String, String> member = Clients.consumer(
                        target, Map.of("group.id", group, "group.protocol", protocol, "enable.auto.commit", false))) {
            assertThat(Clients.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()))
                    .containsExactly(Map.entry(EVENTS, new OffsetAndMetadata(4, "by " + protocol)));
            member.subscribe(List.of("events"));
            assertThat(Clients.poll(member, 2))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("event 4", "event 5");
        }
    }

    /** The last transaction is committed, and the same producer id commits another one. */
    private static void assertTransactionalIdContinues(Target target) throws Exception {
        try (Admin admin = Clients.admin(target);
                Producer<String, String> producer = Clients.producer(target, Map.of("transactional.id", "payer"))) {
            long producerId = committedProducerId(admin);
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("payments", 0, null, "paid once more"))
                    .get();
            producer.commitTransaction();
            assertThat(committedProducerId(admin)).isEqualTo(producerId);
        }
    }

    /** Waits until the last transaction is committed in all partitions, and returns the id of its producer. */
    private static long committedProducerId(Admin admin) {
        TransactionDescription[] found = new TransactionDescription[1];
        Await.until(SOON, () -> "a committed transaction instead of " + found[0], () -> {
            found[0] = Clients.get(admin.describeTransactions(List.of("payer")).description("payer"));
            return found[0].state() == TransactionState.COMPLETE_COMMIT;
        });
        return found[0].producerId();
    }
}
