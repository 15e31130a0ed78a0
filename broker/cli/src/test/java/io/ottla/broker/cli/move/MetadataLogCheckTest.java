package io.ottla.broker.cli.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.access.Acl;
import io.ottla.controller.image.ClientQuotasImage;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.record.MetadataBatches;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.disk.FileDisk;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ClientQuotaRecord;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import io.ottla.wire.record.metadata.UserScramCredentialRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Metadata logs with what a newer Kafka might store. */
class MetadataLogCheckTest {
    private static final String SEGMENT = "00000000000000000000.log";
    private static final byte UNKNOWN = 99;
    private static final byte TOPIC = 2;
    private static final byte READ = 3;
    private static final Uuid ID = new Uuid(7, 7);
    private static final List<RawTaggedField> NEW_FIELD = List.of(new RawTaggedField(9, new byte[] {1}));

    @TempDir
    Path logDir;

    static Stream<Arguments> recordsThatOttlaWouldIgnore() {
        ClientQuotaRecord nested = quota(Part.USER, "producer_byte_rate");
        nested.entity().getFirst().unknownTaggedFields(NEW_FIELD);
        return Stream.of(
                Arguments.of(topic().unknownTaggedFields(NEW_FIELD), "field 9 of TopicRecord"),
                Arguments.of(nested, "field 9 of EntityData"),
                Arguments.of(setting(ConfigResource.Type.GROUP.id(), "newer.key", "1"), "the key newer.key"),
                Arguments.of(setting(ConfigResource.Type.CLIENT_METRICS.id(), "newer.key", "1"), "the key newer.key"),
                Arguments.of(setting(ConfigResource.Type.BROKER.id(), "sasl.jaas.config", "a"), "key sasl.jaas.config"),
                Arguments.of(setting(UNKNOWN, "retention.ms", "1"), "unknown type"),
                Arguments.of(quota(Part.USER, "newer_rate"), "quota newer_rate"),
                Arguments.of(quota("tenant", "producer_byte_rate"), "of the type tenant"),
                Arguments.of(deny(UNKNOWN, Acl.LITERAL, READ), "an ACL"),
                Arguments.of(deny(TOPIC, UNKNOWN, READ), "an ACL"),
                Arguments.of(deny(TOPIC, Acl.LITERAL, UNKNOWN), "an ACL"),
                Arguments.of(new UserScramCredentialRecord().name("alice").mechanism(UNKNOWN), "unknown mechanism"));
    }

    @ParameterizedTest
    @MethodSource("recordsThatOttlaWouldIgnore")
    void aRecordThatOttlaWouldIgnoreIsAnObstacle(ApiMessage record, String text) throws IOException {
        store(SEGMENT, batch(record));

        assertThat(obstacles()).singleElement().asString().contains(text);
    }

    @Test
    void aRecordOfAnUnknownTypeIsAnObstacle() throws IOException {
        BatchBuilder batch = new BatchBuilder();
        batch.append(0, (ByteBuffer) null, ByteBuffer.wrap(new byte[] {1, UNKNOWN, 0}));
        store(SEGMENT, batch.build());

        assertThat(obstacles()).singleElement().asString().contains("unknown metadata record type 99");
    }

    @Test
    void knownRecordsAndDeletedKeysPass() throws IOException {
        byte group = ConfigResource.Type.GROUP.id();
        store(
                SEGMENT,
                batch(
                        topic(),
                        deny(TOPIC, Acl.LITERAL, READ),
                        quota(Part.IP, "connection_creation_rate"),
                        setting(group, "share.auto.offset.reset", "earliest"),
                        setting(group, "newer.key", "1"),
                        setting(group, "newer.key", null)));

        assertThat(obstacles()).isEmpty();
    }

    @Test
    void theMarkOfAHandOverPasses() throws IOException {
        var mark = new RawTaggedField(PrivateTags.HAND_OVER, new byte[] {1});
        var partition = new PartitionRecord().topicId(ID).partitionId(0).unknownTaggedFields(List.of(mark));
        store(SEGMENT, batch(topic(), partition));

        assertThat(obstacles()).isEmpty();
    }

    @Test
    void theLogCountsFromTheEndOfTheSnapshot() throws IOException {
        store("00000000000000000001-0000000001.checkpoint", batch(topic()));
        store(SEGMENT, batch(topic(), quota(Part.USER, "newer_rate")));

        assertThat(obstacles()).singleElement().asString().contains("newer_rate");
    }

    private List<String> obstacles() {
        return MetadataLogCheck.findings(FileDisk.forThisSystem(), logDir).stream()
                .filter(finding -> finding.step().isPresent())
                .map(Finding::text)
                .toList();
    }

    private void store(String fileName, ByteBuffer batch) throws IOException {
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        Files.write(
                Files.createDirectories(logDir.resolve("__cluster_metadata-0")).resolve(fileName), bytes);
    }

    private static ByteBuffer batch(ApiMessage... records) {
        return MetadataBatches.atomic(
                Stream.of(records).map(record -> new VersionedRecord(record, 0)).toList(), 0);
    }

    private static TopicRecord topic() {
        return new TopicRecord().name("orders").topicId(ID);
    }

    private static ConfigRecord setting(byte resourceType, String key, String value) {
        return new ConfigRecord()
                .resourceType(resourceType)
                .resourceName("1")
                .name(key)
                .value(value);
    }

    private static ClientQuotaRecord quota(String entityType, String key) {
        return ClientQuotasImage.toRecord(new Entity(List.of(new Part(entityType, Optional.empty()))), key, 1000);
    }

    private static ApiMessage deny(byte resourceType, byte patternType, byte operation) {
        return new Acl(resourceType, "orders", patternType, "User:alice", "*", operation, Acl.DENY).toRecord(ID);
    }
}
