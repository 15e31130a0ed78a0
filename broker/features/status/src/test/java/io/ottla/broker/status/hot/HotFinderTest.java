package io.ottla.broker.status.hot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ottla.wire.batch.Compression;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class HotFinderTest {
    private static final String TOPIC = "orders";
    private static final String WHALE = "\"whale\"";

    private final SearchedBroker cluster = new SearchedBroker();

    @BeforeEach
    void createTopic() {
        cluster.create(TOPIC, 4);
    }

    @ParameterizedTest
    @EnumSource
    void aKeyWithAThirdIsNamedWithinTenSeconds(Compression compression) throws InterruptedException {
        cluster.compression = compression;
        cluster.clockErrorMs = -900_000;
        long startMs = cluster.nowMs();

        HotReport.Topic topic = search(() -> writeWithAThird("whale"));

        assertThat(cluster.nowMs() - startMs).isLessThan(10_000);
        assertThat(topic.records()).isEqualTo(600);
        assertThat(topic.busiest()).singleElement().satisfies(hot -> {
            assertThat(hot.index()).isEqualTo(2);
            assertThat(hot.keys()).extracting(HotReport.Key::text).containsExactly(WHALE);
            assertThat(hot.keys().getFirst().ofTopic().records()).isCloseTo(1 / 3.0, within(0.001));
            assertThat(hot.clients()).extracting(HotReport.Client::clientId).containsExactly("importer?", "shop");
            assertThat(hot.clients().getFirst().ofPartition().records()).isCloseTo(2 / 3.0, within(0.001));
        });
        assertThat(topic.advice().toString())
                .contains("compound key", "Salting", "no key", "quota", "importer", "alice")
                .doesNotContain("shop");
    }

    @Test
    void aSecondSearchSeesOnlyItsOwnClients() throws InterruptedException {
        search(() -> writeWithAThird("whale"));
        cluster.clientId = "later";
        assertThat(search(() -> cluster.write(TOPIC, 2, 300, 1, i -> "a"))
                        .busiest()
                        .getFirst()
                        .clients())
                .containsExactly(new HotReport.Client("later", "alice", new Share(1, 1)));
    }

    @Test
    void anEvenTopicGetsNoAdvice() throws InterruptedException {
        HotReport.Topic topic = search(this::writeEvenly);
        assertThat(topic.isHot()).isFalse();
        assertThat(topic.advice()).isEmpty();
    }

    @Test
    void aFewRecordsMakeNoPartitionHot() throws InterruptedException {
        assertThat(search(() -> cluster.write(TOPIC, 0, 20, 1, i -> "a")).isHot())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"a, 200, true", ", 200, false", ", 300, true"})
    void recordsWithoutKeysMayBeLessEven(String key, int records, boolean isHot) throws InterruptedException {
        for (int partition = 0; partition < 4; partition++) {
            cluster.write(TOPIC, partition, partition == 0 ? records : 100, 1, i -> key);
        }
        assertThat(search(() -> {}).isHot()).isEqualTo(isHot);
    }

    @Test
    void fewLargeRecordsMakeAPartitionHot() throws InterruptedException {
        HotReport.Topic topic = search(() -> {
            writeEvenly();
            cluster.write(TOPIC, 0, 20, 10, i -> "more" + i);
            cluster.write(TOPIC, 3, 3, 1_000, i -> "whale");
        });
        assertThat(topic.isHot()).isTrue();
        assertThat(largestKey(topic).text()).isEqualTo(WHALE);
    }

    @ParameterizedTest
    @CsvSource({", without a key", "'', send null"})
    void missingKeysHaveTheirOwnAdvice(String key, String advice) throws InterruptedException {
        assertThat(search(() -> writeWithAThird(key)).advice().toString())
                .contains(advice)
                .doesNotContain("Salting");
    }

    @Test
    void manySmallKeysPointToThePartitioner() throws InterruptedException {
        assertThat(search(() -> cluster.write(TOPIC, 1, 500, 1, i -> "k" + i))
                        .advice()
                        .toString())
                .contains("partitioner")
                .doesNotContain("Salting");
    }

    @Test
    void theKeyOfASinglePartitionIsNamed() throws InterruptedException {
        cluster.create("single", 1);
        HotReport.Topic topic = search(() -> cluster.write("single", 0, 300, 1, i -> i % 3 == 0 ? "whale" : "k" + i));
        assertThat(largestKey(topic).text()).isEqualTo(WHALE);
        assertThat(topic.advice().getFirst()).contains("one partition");
    }

    @Test
    void trafficThatHasEndedIsFoundWithoutOlderTraffic() throws InterruptedException {
        cluster.write(TOPIC, 0, 1_000, 1, i -> "old");
        cluster.broker.advanceShardsOnly(120_000);
        writeWithAThird("whale");
        cluster.broker.advanceShardsOnly(30_000);

        HotReport.Topic topic = search(() -> {});

        assertThat(topic.spanMs()).isEqualTo(60_000);
        assertThat(largestKey(topic).text()).isEqualTo(WHALE);
    }

    @ParameterizedTest
    @ValueSource(longs = {-900_000, 900_000})
    void recordsOfThePastOrTheFutureAreNoTraffic(long clockErrorMs) throws InterruptedException {
        cluster.clockErrorMs = clockErrorMs;
        writeEvenly();
        assertThat(cluster.search(() -> {}).topics()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 4800, 4800", "220, 1000, 3000"})
    void piecesAreSpreadOverTheRecordsAndCountEachOnce(long fetchMs, long readMin, long readMax)
            throws InterruptedException {
        for (int batch = 0; batch < 120; batch++) {
            boolean isLate = batch >= 60;
            cluster.write(TOPIC, 0, 40, 800, i -> isLate ? "whale" : "k" + i);
        }
        cluster.fetchMs = fetchMs;

        HotReport.Topic topic = search(() -> {});

        assertThat(topic.records()).isEqualTo(4_800);
        assertThat(topic.busiest().getFirst().sampledRecords()).isBetween(readMin, readMax);
        assertThat(largestKey(topic).ofTopic().records()).isCloseTo(0.5, within(0.2));
    }

    @Test
    void aSampleIncludesBatchesThatAreLargerThanAFetch() throws InterruptedException {
        for (int round = 0; round < 12; round++) {
            cluster.write(TOPIC, 0, 100, 10, i -> "k" + i);
            cluster.write(TOPIC, 0, 1, 300_000, i -> "whale");
        }
        cluster.fetchMs = 900;
        assertThat(largestKey(search(() -> {})).text()).isEqualTo(WHALE);
    }

    @Test
    void aSkewedTopicIsFoundAmongBusierOnes() throws InterruptedException {
        for (int i = 0; i < 10; i++) {
            cluster.create("busy" + i, 1);
            cluster.write("busy" + i, 0, 50, 1, unused -> null);
        }
        cluster.write(TOPIC, 0, 40, 1, i -> "whale");

        HotReport report = cluster.search(() -> {});

        assertThat(report.topics().getFirst().name()).isEqualTo(TOPIC);
        assertThat(report.notes().toString()).contains("10 of 11");
    }

    @Test
    void brokersThatFailOrCountNoClientsBecomeNotes() throws InterruptedException {
        cluster.topics.getFirst().partitions().getFirst().leaderId(7);
        cluster.knowsOwnFields = false;

        HotReport report = cluster.search(() -> writeWithAThird("whale"));

        assertThat(largestKey(report.topics().getFirst()).text()).isEqualTo(WHALE);
        assertThat(report.notes().toString()).contains("broker 7", "Connection refused", "left out", "Kafka");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aLeaderThatStallsMakesNoPartitionHot(int stalledQuestion) throws InterruptedException {
        cluster.topics.getFirst().partitions().getFirst().leaderId(SearchedBroker.SECOND_ID);
        AtomicInteger questions = new AtomicInteger();
        cluster.beforeAnswer = brokerId -> {
            if (brokerId == SearchedBroker.SECOND_ID && questions.incrementAndGet() == stalledQuestion) {
                writeEvenly();
                writeEvenly();
                cluster.broker.advanceShardsOnly(4_000);
            }
        };

        HotReport.Topic topic = search(this::writeEvenly);

        assertThat(topic.busiest().getFirst().ofTopic().records()).isEqualTo(0.25);
    }

    @Test
    void aTopicThatIsDeletedDuringTheSearchBecomesANote() throws InterruptedException {
        HotReport report = cluster.search(
                () -> cluster.broker.deleteTopic(cluster.topics.getFirst().topicId()));

        assertThat(report.notes().toString()).contains("has just changed: 4");
    }

    @Test
    void unreadPartitionsAreNotJudgedByTheHotOne() throws InterruptedException {
        cluster.create("wide", 101);
        cluster.write("wide", 0, 100, 99, i -> "w");
        for (int partition = 1; partition <= 100; partition++) {
            cluster.write("wide", partition, 2, 9, i -> "k");
        }

        assertThat(search(() -> {}).bytes()).isEqualTo(12_000);
    }

    @Test
    void aQuotaEndsTheReading() throws InterruptedException {
        cluster.requests.setQuota("consumer_byte_rate", 10);
        assertThat(cluster.search(this::writeEvenly).notes().toString()).contains("your quota");
    }

    private HotReport.Topic search(Runnable traffic) throws InterruptedException {
        HotReport report = cluster.search(traffic);
        assertThat(report.notes()).isEmpty();
        return report.topics().getFirst();
    }

    private static HotReport.Key largestKey(HotReport.Topic topic) {
        return topic.busiest().getFirst().keys().getFirst();
    }

    private void writeEvenly() {
        cluster.clientId = "shop";
        for (int partition = 0; partition < 4; partition++) {
            cluster.write(TOPIC, partition, 100, 10, i -> "k" + i);
        }
    }

    private void writeWithAThird(String key) {
        writeEvenly();
        cluster.clientId = "importer\033";
        cluster.write(TOPIC, 2, 200, 10, i -> key);
    }
}
