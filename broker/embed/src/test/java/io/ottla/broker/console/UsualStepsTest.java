package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The start page keeps the usual steps of a consumer apart from the errors. */
@Tag("full")
@Timeout(120)
class UsualStepsTest {
    @Test
    void aConsumersJoinIsNoError() throws Exception {
        try (Ottla broker = Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("offsets.topic.num.partitions", "1")
                .set("group.initial.rebalance.delay.ms", "0")
                .set("ottla.console.listener", ":0")
                .build())) {
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers", broker.bootstrapServers(), "group.id", "readers", "fetch.max.wait.ms", 50);
            try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                Await.until(
                        Duration.ofSeconds(60),
                        () -> "a member id",
                        () -> consumer.poll(Duration.ofMillis(50)).isEmpty()
                                && consumer.groupMetadata().generationId() > 0);
            }

            String[] lists = ConsoleUser.of(broker)
                    .await("/api/now", "MEMBER_ID_REQUIRED")
                    .split("\"steps\":", 2);

            assertThat(lists[0]).doesNotContain("MEMBER_ID_REQUIRED", "COORDINATOR_LOAD_IN_PROGRESS");
            assertThat(lists[1]).contains("{\"api\":\"JoinGroup\",\"error\":\"MEMBER_ID_REQUIRED\"");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Heartbeat, REBALANCE_IN_PROGRESS, true",
        "OffsetCommit, REBALANCE_IN_PROGRESS, false",
        "ConsumerGroupDescribe, GROUP_ID_NOT_FOUND, true",
        "DescribeGroups, GROUP_ID_NOT_FOUND, false",
        "ApiVersions, UNSUPPORTED_VERSION, true",
        "Produce, UNSUPPORTED_VERSION, false",
        "Produce, NOT_ENOUGH_REPLICAS, false"
    })
    void aCodeIsAStepOnlyWhereTheClientGoesOn(String api, String error, boolean isStep) {
        assertThat(UsualSteps.include(new Traffic.Errors(api, error, 1, 1))).isEqualTo(isStep);
    }
}
