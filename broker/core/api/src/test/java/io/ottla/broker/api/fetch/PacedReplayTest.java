package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.job.DiskShare;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replay reads each byte about once, never on the shard, and ignores the pace of the disk. */
class PacedReplayTest {
    private static final int BATCH_BYTES = 64 << 10;
    private static final int BATCHES = 384;

    private SimulatedBroker broker = SimulatedBroker.start(1);
    private Requests requests = new Requests(broker);

    @BeforeEach
    void write24MibAndStartAgain() {
        broker.createTopic("topic", 2, "segment.bytes", String.valueOf(20 << 20));
        for (int i = 0; i < BATCHES; i++) {
            requests.appendAll("topic", 0, "x".repeat(BATCH_BYTES));
        }
        requests.appendAll("topic", 1, "last");
        broker.stop();
        broker = broker.startAgain(broker.disk);
        requests = new Requests(broker);
        broker.service.jobs().requests().timeBy(broker::nowMs, broker::nowMs);
    }

    /** Sends a fetch, and lets only the shard work. */
    private Answered<FetchResponse> fetch(int partition, long offset) {
        FetchRequest request =
                Requests.fetchRequest("topic", Requests.at(partition, offset).partitionMaxBytes(5 * BATCH_BYTES));
        Answered<FetchResponse> answer = requests.sendFetch(request.maxWaitMs(10_000));
        broker.turnShards();
        return answer;
    }

    private long replayMs() {
        long beganMs = broker.nowMs();
        for (int offset = 0; offset < BATCHES; offset += 4) {
            Answered<FetchResponse> answer = fetch(0, offset);
            while (!answer.isAnswered()) {
                broker.advanceByOneStep(1);
            }
            assertThat(Requests.only(answer.response()).records().sizeInBytes()).isPositive();
        }
        return broker.nowMs() - beganMs;
    }

    private DiskShare delayAProducerBesideWork() {
        DiskShare share = broker.partition("topic", 0).log().share();
        share.spend(7 << 20);
        broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(-1, "topic", 1, Records.batch(broker.nowMs(), "late")));
        broker.advanceByOneStep(100);
        broker.advance(150);
        return share;
    }

    @Test
    void aReaderThatIsFasterThanTheDiskCausesNoSecondRead() {
        assertThat(replayMs()).isLessThan(100);
        assertThat(broker.disk.pages().readHistoryBytes()).isBetween(23L << 20, 29L << 20);
    }

    @Test
    void aReplayGoesOnWhileThePaceHoldsOtherWorkBack() {
        assertThat(delayAProducerBesideWork().spend(40 << 20)).isGreaterThan(1_000);
        assertThat(replayMs()).isLessThan(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "index"})
    void anEvictedFileIsNotReadOnTheShard(String kind) {
        replayMs();
        broker.advance(PageCache.TRUSTED_MS);
        assertThat(fetch(0, 8).isAnswered()).isTrue();
        broker.advance(PageCache.TRUSTED_MS);
        Path file = broker.partition("topic", 0).log().folder().resolve("00000000000000000000." + kind);
        broker.disk.pages().evict(file);

        Answered<FetchResponse> answer = fetch(0, 8);

        assertThat(broker.disk.pages().lacks(file, 0, 1)).isTrue();
        broker.settle();
        assertThat(Requests.only(answer.response()).records().sizeInBytes()).isPositive();
    }

    @Test
    void aReaderOfFreshRecordsCostsNoQuestion() {
        for (int offset = 1; offset < 5; offset++) {
            broker.advance(10_000);
            requests.appendAll("topic", 1, "fresh");
            assertThat(fetch(1, offset).isAnswered()).isTrue();
        }
        assertThat(broker.disk.pages().questions()).isZero();
    }
}
