package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An operator follows the advice for damage on a single node without a controller listener. */
@Tag("full")
@Timeout(180)
class LoneGiveUpTest {
    private static final TopicPartition DAMAGED = new TopicPartition("t", 0);
    private static final String ANY_DISK = "--ignore=disk-fills";

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @Test
    void oneStartWithAControllerListenerLetsTheNodeGiveUpTheRecords() throws Exception {
        writeThreeRecordsAndDamageTheFirst();
        try (Ottla broker = Ottla.start(usualSettings().build())) {
            assertThatThrownBy(() -> firstOffsetOf(broker)).hasMessageContaining("corrupt");
            StatusRun.until(2, "1 damaged log on broker 1", broker.bootstrapServers(), ANY_DISK);
            assertThat(giveUp(broker)).isOne();
            assertThat(output.toString(UTF_8)).contains("Start it once with such a listener");
        }

        String controller = "localhost:" + FreePorts.pick();
        try (Ottla broker = Ottla.start(usualSettings()
                .set("listeners", "PLAINTEXT://localhost:0,CONTROLLER://" + controller)
                .set("controller.quorum.bootstrap.servers", controller)
                .build())) {
            assertThatThrownBy(() -> firstOffsetOf(broker)).hasMessageContaining("corrupt");
            assertThat(giveUp(broker, "--offsets=0-0")).as("%s", output).isZero();
        }

        try (Ottla broker = Ottla.start(usualSettings().build())) {
            assertThat(firstOffsetOf(broker)).isOne();
        }
    }

    /** Without a scrub, only the consumer finds the damage. */
    private Settings.Builder usualSettings() {
        return Settings.builder()
                .set("log.dirs", folder.toString())
                .set("listeners", "PLAINTEXT://localhost:0")
                .set("ottla.scrub.interval.ms", "0");
    }

    private void writeThreeRecordsAndDamageTheFirst() throws Exception {
        try (Ottla broker = Ottla.start(usualSettings().build());
                var producer = new KafkaProducer<>(clientOf(broker), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>(DAMAGED.topic(), 0, "", "v".repeat(10_000)))
                        .get();
            }
        }
        damage(folder.resolve("t-0/00000000000000000000.log"));
    }

    private static void damage(Path segment) throws IOException {
        try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(1), 500);
        }
    }

    private static long firstOffsetOf(Ottla broker) {
        try (var consumer = new KafkaConsumer<>(clientOf(broker), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(DAMAGED));
            consumer.seek(DAMAGED, 0);
            return consumer.poll(Duration.ofMinutes(1)).iterator().next().offset();
        }
    }

    private static Map<String, Object> clientOf(Ottla broker) {
        return Map.of("bootstrap.servers", broker.bootstrapServers());
    }

    private int giveUp(Ottla broker, String... options) {
        PrintStream out = new PrintStream(output, true, UTF_8);
        Stream<String> usual =
                Stream.of("give-up", "--bootstrap-server=" + broker.bootstrapServers(), "--topic=t", "--partition=0");
        return new GiveUpProgram(out, out)
                .run(Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    }
}
