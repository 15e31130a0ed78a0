package io.ottla.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A test gets share consumers that begin at the first record. */
@OttlaTest(topics = "jobs")
@Tag("full")
@Timeout(60)
class ShareConsumerParameterTest {
    private static final String START = "share.auto.offset.reset";
    private static final ConfigResource CONFIGURED = new ConfigResource(ConfigResource.Type.GROUP, "configured");

    @BeforeAll
    static void configureAGroup(Admin admin) throws Exception {
        var latest = new AlterConfigOp(new ConfigEntry(START, "latest"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(CONFIGURED, List.of(latest))).all().get();
    }

    @Test
    void eachHasItsOwnGroupAndGetsEarlierRecords(
            Producer<String, Long> producer, ShareConsumer<String, Long> one, KafkaShareConsumer<String, Long> another)
            throws Exception {
        producer.send(new ProducerRecord<>("jobs", "pears", 3L)).get();
        for (ShareConsumer<String, Long> worker : List.of(one, another)) {
            worker.subscribe(List.of("jobs"));
            assertThat(worker.poll(Duration.ofSeconds(20)))
                    .map(ConsumerRecord::value)
                    .containsExactly(3L);
        }
    }

    @Test
    void aConfiguredStartIsKept(
            @ClientProperties("group.id=configured") ShareConsumer<String, Long> unused, Admin admin) throws Exception {
        assertThat(admin.describeConfigs(List.of(CONFIGURED))
                        .all()
                        .get()
                        .get(CONFIGURED)
                        .get(START)
                        .value())
                .isEqualTo("latest");
    }
}
