package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.placement.Partitioner;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Tests that the console sends a message where the topic's producers have put its key. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SentKeysTest {
    private static final int PARTITIONS = 6;

    private Ottla broker;
    private ConsoleUser user;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(ActionsTest.withConsole().set(Writes.KEY, "all").build());
        user = ConsoleUser.of(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private HttpResponse<String> send(String topic, String query, String value) throws Exception {
        return user.post("/api/topics/" + topic + "/messages?" + query, value);
    }

    private List<Long> partitionsWhere(String topic, String condition) throws Exception {
        String page = user.get("/api/topics/" + topic + "/messages?where=" + URLEncoder.encode(condition, UTF_8))
                .body();
        return ((List<?>) Json.object(page).get("messages"))
                .stream()
                        .map(message -> (Long) ((Map<?, ?>) message).get("partition"))
                        .toList();
    }

    @Test
    void aKeyGoesByTheHashOfTheTopicsKeys() throws Exception {
        user.createTopic("ofKcat", PARTITIONS);
        for (int index = 0; index < 10; index++) {
            int partition = Partitioner.CRC32.partitionOf(("key" + index).getBytes(UTF_8), PARTITIONS);
            send("ofKcat", "key=key" + index + "&partition=" + partition, "old");
        }

        assertAnswer(send("ofKcat", "key=a", "new"), 200, "'partition':3");
        assertAnswer(send("ofKcat", "key=b", "new"), 200, "keys go by crc32");
        assertAnswer(send("ofKcat", "key=a&partitioner=sarama", "new"), 200, "'partition':0");
        assertAnswer(send("ofKcat", "key=a&partitioner=md5", "new"), 400, "murmur2");
    }

    @Test
    void aKeyOfASmallTableStaysInItsPartition() throws Exception {
        user.createTopic("table", PARTITIONS);
        send("table", "key=a&partitioner=crc32", "old");

        assertAnswer(send("table", "key=a", "new"), 200, "'partition':3");
    }

    @Test
    void aTombstoneReachesEachPartitionWithItsKey() throws Exception {
        user.createTopic("spread", PARTITIONS);
        long home = Partitioner.MURMUR2.partitionOf("a".getBytes(UTF_8), PARTITIONS);
        send("spread", "key=a&partition=0", "old");
        send("spread", "key=b&partition=1", "other");
        send("spread", "key=a&partition=5", "new");

        assertAnswer(send("spread", "key=a&tombstone", ""), 200, "Partition 5 has the key too");

        assertThat(partitionsWhere("spread", "value = null")).containsExactlyInAnyOrder(0L, 5L, home);
    }

    @Test
    void aSearchTakesAlternativesHeadersAndPatterns() throws Exception {
        user.createTopic("found", PARTITIONS);
        send("found", "partition=0&header=trace:7", "{\"n\":200}");
        send("found", "partition=1&key=order-17", "{\"n\":30}");
        send("found", "partition=2&key=order-x", "{\"n\":30}");

        assertThat(partitionsWhere("found", "header.trace = 7 or key =~ '-\\d+$'"))
                .containsExactlyInAnyOrder(0L, 1L);
        assertThat(partitionsWhere("found", "value.n > +100")).containsExactly(0L);
        assertAnswer(user.get("/api/topics/found/messages?where=value.n=1k"), 200, "another type");
    }

    @Test
    void aLargeMessageIsRefusedWithTheNameOfTheLimit() throws Exception {
        user.createTopic("small", 1);

        assertAnswer(send("small", "", "x".repeat(2_000_000)), 422, "max.message.bytes");
    }

    @Test
    void olderKeysShowTheHashIfTheNewestRecordsAreTombstones() throws Exception {
        user.createTopic("emptied", PARTITIONS);
        for (int index = 0; index < 100; index++) {
            if (Partitioner.CRC32.partitionOf(("key" + index).getBytes(UTF_8), PARTITIONS) == 0) {
                send("emptied", "partition=0&key=key" + index, "old");
            }
        }
        for (int index = 0; index < 100; index++) {
            send("emptied", "partition=0&key=gone&tombstone", "");
        }

        assertAnswer(send("emptied", "key=a", "new"), 200, "keys go by crc32");
    }

    @Test
    void aNullKeyContainsNoText() throws Exception {
        user.createTopic("nulls", PARTITIONS);
        send("nulls", "partition=0", "v");
        send("nulls", "partition=1&key=north", "v");

        assertThat(partitionsWhere("nulls", "key ~ n")).containsExactly(1L);
    }
}
