package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.ConfigSource;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Takes stock at sources whose answers a single Ottla would not give. */
@Tag("long")
@Timeout(300)
class StockOfOtherSourcesTest {
    private static final String TOPIC = "orders";

    private final int sourcePort = FreePorts.pick();
    private final SourceProxy proxy = new SourceProxy(sourcePort);
    private final MirrorSites sites = new MirrorSites(
            Map.of(
                    "listeners", "PLAINTEXT://127.0.0.1:" + sourcePort,
                    "advertised.listeners", "PLAINTEXT://" + proxy.address()),
            Map.of(),
            Map.of());
    private final Promotions promotions = new Promotions(sites);

    StockOfOtherSourcesTest() throws IOException {}

    @AfterEach
    void end() throws IOException {
        sites.close();
        proxy.close();
    }

    /** Makes the source tell these as the only settings of each topic. */
    private void describeAs(Map<String, String> own) {
        List<DescribeConfigsResourceResult> entries = own.keySet().stream()
                .map(key -> new DescribeConfigsResourceResult()
                        .name(key)
                        .value(own.get(key))
                        .configSource(ConfigSource.TOPIC.id()))
                .toList();
        proxy.answers = answer -> {
            if (answer instanceof DescribeConfigsResponse described) {
                described.results().forEach(topic -> topic.configs(entries));
            }
        };
    }

    @Test
    void aSettingThatOttlaLacksIsMissedUntilItIsRemoved() throws Exception {
        sites.source.create(TOPIC, Map.of());
        describeAs(Map.of("confluent.key.schema.validation", "true"));
        String started = sites.succeed("start", "old", "--topics", TOPIC);

        assertThat(promotions.refuse("setting:confluent.key.schema.validation").out())
                .contains("Remove the setting at the source");
        assertThat(started).contains("Warning: the setting confluent.key.schema.validation=true of orders");
        assertThat(sites.succeed("status")).contains("Problem: the setting confluent.key.schema.validation=true");
        describeAs(Map.of());

        promotions.succeed();
    }

    @Test
    void settingsInOtherSpellingsAreCopied() throws Exception {
        sites.source.create(TOPIC, Map.of());
        describeAs(Map.of(
                "delete.retention.ms", "-1", "message.timestamp.difference.max.ms", "5000", "segment.bytes", "100"));
        sites.succeed("start", "old", "--topics", TOPIC);

        String out = promotions.succeed();

        assertThat(sites.mirror.config(TOPIC, "delete.retention.ms")).isEqualTo(Long.toString(Long.MAX_VALUE));
        assertThat(sites.mirror.config(TOPIC, "message.timestamp.after.max.ms")).isEqualTo("5000");
        assertThat(out).contains("Note: the setting segment.bytes");
    }

    @Test
    void aPromotionWaitsForGroupsThatHaveNoCoordinator() throws Exception {
        sites.source.create(TOPIC, Map.of());
        sites.source.send(TOPIC, "read", "unread");
        sites.source.commit("billing", TOPIC, new OffsetAndMetadata(1));
        proxy.answers = answer -> {
            if (answer instanceof ListGroupsResponse listed) {
                listed.groups(List.of());
            } else if (answer instanceof MetadataResponse metadata) {
                metadata.topics().stream()
                        .filter(topic -> topic.name().equals("__consumer_offsets"))
                        .forEach(topic -> topic.partitions().getFirst().leaderId(-1));
            }
        };
        sites.succeed("start", "old", "--topics", TOPIC);

        var promotion = CompletableFuture.supplyAsync(promotions::succeed, Thread::startVirtualThread);
        Await.until(() -> promotion.isDone()
                || sites.succeed("status").matches("(?s).*promoting .*some groups have no coordinator.*"));
        assertThat(promotion).isNotDone();
        proxy.answers = answer -> {};

        assertThat(promotion.get()).contains("the offsets of 1 group");
    }
}
