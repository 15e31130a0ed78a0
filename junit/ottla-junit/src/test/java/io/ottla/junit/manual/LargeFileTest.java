package io.ottla.junit.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A file that is too large for a record arrives by its reference. */
@Tag("full")
@Timeout(120)
@OttlaTest(topics = "scans:1")
class LargeFileTest {
    @TempDir
    private Path store;

    @Test
    void fiveMegabytesArriveByAReference(
            @BootstrapServers String bootstrap, Producer<String, String> producer, @TempDir Path folder)
            throws Exception {
        String content = "scan ".repeat(1_000_000);
        assertThatThrownBy(() ->
                        producer.send(new ProducerRecord<>("scans", content)).get())
                .hasCauseInstanceOf(RecordTooLargeException.class);

        LargeFileExample.sendFile(producer, store, "ann", Files.writeString(folder.resolve("scan"), content));

        assertThat(Stored.in(bootstrap, "scans"))
                .singleElement()
                .satisfies(record ->
                        assertThat(LargeFileExample.fileOf(record, store)).hasContent(content));
    }

    @Test
    void aReferenceCannotLeaveTheStore() {
        var record = new ConsumerRecord<>("scans", 0, 0, "ann", "../secret");

        assertThatThrownBy(() -> LargeFileExample.fileOf(record, store)).isInstanceOf(IllegalArgumentException.class);
    }
}
