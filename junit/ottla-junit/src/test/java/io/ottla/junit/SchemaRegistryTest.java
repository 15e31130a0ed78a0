package io.ottla.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.testing.OttlaControl;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The schema registry of {@link OttlaTest}, with the real formats. Under Maven, their libraries are relocated. */
@OttlaTest(schemas = true)
@Timeout(120)
class SchemaRegistryTest {
    @SchemaRegistryUrl
    private static String ofClass;

    @SchemaRegistryUrl
    private String url;

    /** A schema with a field "count", whose type stands at {@code TYPE}. The payloads are in hexadecimal. */
    enum Sample {
        AVRO("{'type':'record','name':'Order','fields':[{'name':'count','type':'TYPE'}]}", "int", "06", "80"),
        PROTOBUF("syntax = 'proto3'; message Order { TYPE count = 1; }", "int32", "000803", "000880"),
        JSON("{'type':'object','properties':{'count':{'type':'TYPE'}}}", "integer", "7b7d", "5b5d");

        private final String withNumber;
        private final String withText;
        private final String valid;
        private final String invalid;

        Sample(String schema, String numberType, String valid, String invalid) {
            this.withNumber = schema.replace("TYPE", numberType);
            this.withText = schema.replace("TYPE", "string");
            this.valid = valid;
            this.invalid = invalid;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFormatRegistersAndCompares(Sample sample) {
        Registry registry = new Registry(url);
        String format = sample.name();
        assertThat(registry.register(format, format, sample.withNumber)).startsWith("200 ");
        assertThat(registry.register(format, format, sample.withText))
                .startsWith("409 ")
                .contains("count");
    }

    @ParameterizedTest
    @EnumSource
    void aFormatValidatesRecords(Sample sample, Admin admin, Producer<byte[], byte[]> producer) throws Exception {
        String topic = "valid-" + sample;
        Map<String, String> full = Map.of("ottla.value.schema.validation", "full");
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(full)))
                .all()
                .get();
        String prefix = "00%08x".formatted(new Registry(url).idOf(topic + "-value", sample.name(), sample.withNumber));

        producer.send(new ProducerRecord<>(topic, HexFormat.of().parseHex(prefix + sample.valid)))
                .get();
        assertThatThrownBy(producer.send(
                        new ProducerRecord<>(topic, HexFormat.of().parseHex(prefix + sample.invalid)))::get)
                .hasCauseInstanceOf(InvalidRecordException.class);
    }

    @Test
    void fieldsParametersAndClientsGetTheSameUrl(
            @SchemaRegistryUrl String parameter,
            @ClientProperties("value.serializer=io.ottla.junit.SchemaRegistryTest$WritesItsUrl")
                    Producer<String, String> producer,
            OttlaControl kafka)
            throws Exception {
        producer.send(new ProducerRecord<>("urls", "any")).get();

        assertThat(url).matches("http://localhost:[0-9]+").isEqualTo(parameter).isEqualTo(ofClass);
        assertThat(kafka.topic("urls").records().getFirst().valueText()).isEqualTo(url);
    }

    @Test
    void aResetRemovesSubjectsAndSettingsAndKeepsTheIdsUsed(OttlaControl kafka) {
        Registry registry = new Registry(url);
        int before = registry.idOf("before", "AVRO", "'int'");
        assertThat(registry.send("PUT", "/config", "{\"compatibility\":\"NONE\"}"))
                .startsWith("200 ");
        assertThat(registry.send("PUT", "/mode", "{\"mode\":\"READONLY\"}")).startsWith("200 ");

        kafka.reset();

        assertThat(registry.get("/subjects?deleted=true")).isEqualTo("200 []");
        assertThat(registry.get("/config")).contains("BACKWARD");
        assertThat(registry.idOf("after", "AVRO", "'long'")).isGreaterThan(before);
    }

    @Nested
    @OttlaTest(schemas = true)
    class WithSmallBatches {
        @Test
        void aResetRemovesMoreSubjectsThanOneBatchCanName(
                @SchemaRegistryUrl String own, Admin admin, OttlaControl kafka) throws Exception {
            Registry registry = new Registry(own);
            for (int subject = 0; subject < 20; subject++) {
                assertThat(registry.register("x".repeat(400) + subject, "AVRO", "'int'"))
                        .startsWith("200 ");
            }
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, "_schemas");
            var limit = new AlterConfigOp(new ConfigEntry("max.message.bytes", "4000"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(topic, List.of(limit))).all().get();

            kafka.reset();

            assertThat(registry.get("/subjects?deleted=true")).isEqualTo("200 []");
        }
    }

    @Nested
    @OttlaTest(schemas = true)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class WithABrokerOfItsOwn {
        @SchemaRegistryUrl
        private String own;

        @Test
        void eachFieldHasTheUrlOfItsClass(@SchemaRegistryUrl String parameter) {
            assertThat(own).isEqualTo(parameter).isNotEqualTo(url);
            assertThat(url).isEqualTo(ofClass);
        }
    }

    public static final class WritesItsUrl implements Serializer<String> {
        private String url;

        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {
            url = String.valueOf(settings.get("schema.registry.url"));
        }

        @Override
        public byte[] serialize(String topic, String value) {
            return url.getBytes(StandardCharsets.UTF_8);
        }
    }
}
