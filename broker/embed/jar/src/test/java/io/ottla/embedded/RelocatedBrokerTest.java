package io.ottla.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Runs brokers from the built jar, without the modules and libraries that it was made of. */
@Tag("long")
@Timeout(300)
class RelocatedBrokerTest {
    @TempDir
    private Path folder;

    /** The broker has to unpack the batch, and to pack it with the other codec. */
    @ParameterizedTest
    @ValueSource(strings = {"snappy", "lz4"})
    void theJarAloneHasTlsYamlAndTheNativeCodecs(String codec) throws Exception {
        Path topic = Files.writeString(folder.resolve("topic.yaml"), """
                apiVersion: kafka.strimzi.io/v1
                kind: KafkaTopic
                metadata: {name: orders}
                spec: {partitions: 2, config: {compression.type: zstd}}
                """);
        String store = keyStore();
        Map<String, String> keys = Map.of(
                "listeners",
                "SSL://localhost:0",
                "inter.broker.listener.name",
                "SSL",
                "ssl.keystore.location",
                store,
                "ssl.keystore.password",
                "secret",
                "ssl.truststore.location",
                store,
                "ssl.truststore.password",
                "secret",
                "ottla.provision.files",
                topic.toString());
        try (var application = new Application();
                var broker = application.start(folder.resolve("data"), keys)) {
            Map<String, Object> client = Map.of(
                    "bootstrap.servers",
                    broker.get("bootstrapServers"),
                    "security.protocol",
                    "SSL",
                    "ssl.truststore.location",
                    store,
                    "ssl.truststore.password",
                    "secret",
                    "compression.type",
                    codec,
                    "auto.offset.reset",
                    "earliest");
            try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
                    var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
                producer.send(new ProducerRecord<>("orders", 1, "pears", "3")).get();
                consumer.assign(List.of(new TopicPartition("orders", 1)));

                assertThat(consumer.poll(Duration.ofMinutes(1)))
                        .map(record -> record.value())
                        .containsExactly("3");
            }
        }
    }

    @Test
    void theApplicationGetsTheLogLinesAndClientsSeeItsLoggers() throws Exception {
        List<String> callers = new CopyOnWriteArrayList<>();
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent line) {
                callers.add(line.getCallerData()[0].getClassName());
            }
        };
        appender.start();
        Logger logger = (Logger) LoggerFactory.getLogger("io.ottla.broker");
        logger.addAppender(appender);
        try (var application = new Application("org.slf4j.", "ch.qos.");
                var broker = application.start(folder, Map.of("node.id", "1"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.get("bootstrapServers")))) {
            var loggers = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1");

            assertThat(admin.describeConfigs(List.of(loggers))
                            .all()
                            .get()
                            .get(loggers)
                            .entries())
                    .map(entry -> entry.name())
                    .contains("io.ottla.broker", "io.netty");
        } finally {
            logger.detachAppender(appender);
        }
        assertThat(callers).isNotEmpty().allMatch(caller -> caller.startsWith("io.ottla.broker."));
    }

    /** ReleasedProgramTest describes the program. */
    @Test
    void aProgramOfAnEarlierReleaseRuns() throws Exception {
        try (var application = new Application("org.apache.kafka.")) {
            application.add(Path.of("../src/test/resources/release/control-3.jar"));
            var program = (Callable<?>)
                    application.loadClass("ControlProgram").getConstructor().newInstance();

            assertThat(program.call()).asString().contains("restored: [late, behind, after]");
        }
    }

    private String keyStore() throws IOException, InterruptedException {
        String store = folder.resolve("keys.p12").toString();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair -keyalg EC -dname CN=localhost -ext san=dns:localhost".split(" ")));
        command.addAll(List.of("-storepass", "secret", "-keystore", store));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        return store;
    }
}
