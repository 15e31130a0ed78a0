package io.ottla.broker.mirror.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.configdef.ConfigSource;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each setting of a source's topic is copied, reported as dropped, or of no concern to applications. */
class CopiedSettingsTest {
    private static final long UNLIMITED = Long.MAX_VALUE;

    private static DescribeConfigsResourceResult entry(String key, Object value, ConfigSource source) {
        return new DescribeConfigsResourceResult()
                .name(key)
                .value(Objects.toString(value, null))
                .configSource(source.id());
    }

    private static CopiedSettings sorted(List<DescribeConfigsResourceResult> entries) {
        return SourceTopic.of(new Configs.Described(ConfigResource.topic("t"), entries))
                .sorted(Way.MIRROR, Map.of());
    }

    @Test
    void aMirrorKeepsItsOwnProtectionFromDeletion() {
        Map<String, String> on = Map.of(OttlaConfigKeys.DELETION_PROTECTION, "true");
        Map<String, String> off = Map.of(OttlaConfigKeys.DELETION_PROTECTION, "false");

        assertThat(CopiedSettings.edits(on, Map.of())).isEmpty();
        assertThat(CopiedSettings.edits(on, off)).isEmpty();
        assertThat(CopiedSettings.edits(off, on)).isEmpty();
        assertThat(CopiedSettings.edits(Map.of(), on))
                .containsExactly(Configs.Edit.SET.of(OttlaConfigKeys.DELETION_PROTECTION, "true"));
    }

    /** An empty cell is a key that the source's release lacks. */
    @ParameterizedTest
    @CsvSource({
        // Up to Kafka 3.5
        UNLIMITED + ",,," + UNLIMITED + "," + UNLIMITED,
        "5000,,,5000,5000",
        // Kafka 3.6 to 3.9
        "5000," + UNLIMITED + ",70,5000,70",
        // From Kafka 4.0 on
        ",60,3600000,60,3600000",
        ",,," + UNLIMITED + "," + UNLIMITED
    })
    void theLimitsOfTimestampsAreThoseThatHoldAtTheSource(
            Long difference, Long before, Long after, String copiedBefore, String copiedAfter) {
        CopiedSettings settings = sorted(Stream.of(
                        entry("message.timestamp.difference.max.ms", difference, ConfigSource.TOPIC),
                        entry("message.timestamp.before.max.ms", before, ConfigSource.DEFAULT),
                        entry("message.timestamp.after.max.ms", after, ConfigSource.DEFAULT))
                .filter(each -> each.value() != null)
                .toList());

        assertThat(settings.copied())
                .containsEntry("message.timestamp.before.max.ms", copiedBefore)
                .containsEntry("message.timestamp.after.max.ms", copiedAfter);
        assertThat(settings.dropped()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"flush.messages, TOPIC, true", "flush.ms, TOPIC, true", "flush.messages, DEFAULT, false"})
    void onlyATopicsOwnSettingsForFlushesAreCopied(String key, ConfigSource source, boolean isCopied) {
        assertThat(sorted(List.of(entry(key, 1, source))).copied().containsKey(key))
                .isEqualTo(isCopied);
    }

    @Test
    void tombstonesThatStayForEverAtTheSourceDoSoHere() {
        assertThat(sorted(List.of(entry("delete.retention.ms", -1, ConfigSource.DEFAULT)))
                        .copied())
                .containsEntry("delete.retention.ms", Long.toString(UNLIMITED));
    }

    @ParameterizedTest
    @CsvSource({
        "confluent.key.schema.validation, true, TOPIC, true",
        "confluent.key.schema.validation, false, TOPIC, false",
        "confluent.key.subject.name.strategy, x.TopicNameStrategy, DEFAULT, false",
        "vendor.secret, , TOPIC, true",
        "compression.type, brotli, TOPIC, true",
        "cleanup.policy, archive, DEFAULT, true",
        "segment.bytes, 1024, TOPIC, false",
        "message.format.version, 0.9.0, TOPIC, false",
        "min.insync.replicas, 2, TOPIC, false",
        "redpanda.remote.write, true, TOPIC, false"
    })
    void aSettingThatIsLeftOutIsReportedIfApplicationsMayRelyOnIt(
            String key, String value, ConfigSource source, boolean isReported) {
        CopiedSettings settings = sorted(List.of(entry(key, value, source)));

        assertThat(settings.copied()).doesNotContainKey(key);
        assertThat(settings.dropped().containsKey(key)).isEqualTo(isReported);
    }
}
