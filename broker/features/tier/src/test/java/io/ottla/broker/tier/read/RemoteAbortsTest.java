package io.ottla.broker.tier.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.coordinator.runtime.TransactionEnd;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.remote.IndexKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.message.FetchResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A reader of committed records learns of each aborted transaction, wherever its marker is. */
class RemoteAbortsTest {
    private final TieredTopic topic = new TieredTopic();

    @BeforeEach
    void fill() {
        for (int producer = 1; producer <= 4; producer++) {
            append(Records.builder(topic.broker.nowMs(), "v")
                    .producer(producer, (short) 0, 0)
                    .transactional()
                    .build());
        }
        end(1, false);
        topic.roll();
        end(2, true);
        topic.roll();
        end(3, false);
        append(Records.builder(topic.broker.nowMs(), "v")
                .producer(1, (short) 0, 1)
                .transactional()
                .build());
        topic.roll();
        end(1, true);
        end(4, false);
        topic.requests.appendAll(TieredTopic.NAME, 0, "last");
        topic.move();
    }

    @Test
    void markersMayBeInLaterSegmentsOfEitherTier() {
        assertThat(abortedAt(0)).containsExactly(1L, 3L, 4L);
    }

    @Test
    void aTransactionThatHasEndedBeforeIsLeftOut() {
        assertThat(abortedAt(6)).containsExactly(3L, 4L);
        assertThat(abortedAt(7)).containsExactly(4L);
    }

    @Test
    void aMissingSegmentMayHaveHadAMarker() throws IOException {
        topic.remote.bucket.delete(topic.segment(2));
        assertThat(committedAt(0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
        assertThat(topic.errorAt(0)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aChangedProducerIsRefused() throws IOException {
        topic.flipInIndex(2, IndexKind.TRANSACTION, 9);
        assertThat(committedAt(0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    }

    @Test
    void anImpossibleEntryIsRefusedWithoutAChecksum() throws IOException {
        topic.flipInIndex(2, IndexKind.TRANSACTION, 18);
        topic.hideDamage(2, IndexKind.TRANSACTION);
        assertThat(committedAt(0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    }

    private FetchResponse.PartitionData committedAt(long offset) {
        return topic.fetch(TieredTopic.from(offset).isolationLevel((byte) 1).maxWaitMs(1_500));
    }

    private List<Long> abortedAt(long offset) {
        return committedAt(offset).abortedTransactions().stream()
                .map(FetchResponse.AbortedTransaction::producerId)
                .toList();
    }

    private void end(long producer, boolean commit) {
        append(new TransactionEnd(producer, (short) 0, new TransactionMarker(commit, 0), (short) 0)
                .batch(topic.broker.nowMs()));
    }

    private void append(ByteBuffer batch) {
        RecordBatch header = RecordBatch.at(batch, 0);
        header.stampBaseOffset(topic.log().logEndOffset());
        header.stampLeaderEpoch(0);
        topic.log().stage(batch, AppendOrigin.REPLICATION, 0, topic.broker.nowMs());
        topic.log().write();
    }
}
