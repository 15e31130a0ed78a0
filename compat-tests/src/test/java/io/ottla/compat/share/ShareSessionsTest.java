package io.ottla.compat.share;

import static io.ottla.compat.share.RawWorker.ACCEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The epochs, the partitions, the end and the limit of share sessions. */
class ShareSessionsTest extends OnQueueBroker {
    @Test
    void onlyAFetchWithoutAcknowledgementsOpensASession() {
        RawWorker worker = queue.worker();

        assertThat(worker.errorOf(worker.fetchAfter(0, 9, ACCEPT))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(worker.acknowledge(0, 9, ACCEPT)).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
        for (int epoch : List.of(1, -1)) {
            assertThat(worker.errorOf(worker.fetch(0).setShareSessionEpoch(epoch)))
                    .isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
            assertThat(worker.errorOf(worker.acknowledgement(0, 9, ACCEPT).setShareSessionEpoch(epoch)))
                    .isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
        }
    }

    @Test
    void aWrongEpochOrIdIsRefusedAndTheSessionGoesOn() {
        RawWorker worker = queue.worker().open(0);

        assertThat(worker.errorOf(worker.fetch().setShareSessionEpoch(2)))
                .isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
        assertThat(worker.errorOf(worker.acknowledgement(0, 0, ACCEPT).setShareSessionEpoch(2)))
                .isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
        assertThat(worker.errorOf(worker.fetch().setGroupId(null))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(worker.errorOf(worker.acknowledgement(0, 0, ACCEPT).setGroupId(null)))
                .isEqualTo(Errors.INVALID_REQUEST);
        for (String memberId : Arrays.asList(null, "", "m".repeat(37))) {
            assertThat(worker.errorOf(worker.fetch().setMemberId(memberId))).isEqualTo(Errors.INVALID_REQUEST);
            assertThat(worker.errorOf(worker.acknowledgement(0, 0, ACCEPT).setMemberId(memberId)))
                    .isEqualTo(Errors.INVALID_REQUEST);
        }
        assertThat(worker.errorOf(worker.fetch())).isEqualTo(Errors.NONE);
    }

    @Test
    void aNegativeLimitOfBytesIsAnErrorOnlyInKafka() {
        RawWorker worker = queue.worker().open(0);
        queue.append(1);

        assertThat(worker.take(worker.fetch(0).setMaxBytes(0))).isEmpty();
        assertThat(worker.errorOf(worker.fetch(0).setMaxBytes(-1)))
                .isEqualTo(broker.target().kind() == TargetKind.OTTLA ? Errors.NONE : Errors.UNKNOWN_SERVER_ERROR);
        assertThat(worker.take()).containsExactly("0-0 x1");
    }

    @Test
    void answersLeaveOutIdleAndForgottenPartitions() {
        RawWorker worker = queue.worker().open(0, 1, 2);
        queue.appendTo(0, 1, 1);
        queue.appendTo(1, 1, 1);
        var forgotten = new ShareFetchRequestData.ForgottenTopic()
                .setTopicId(queue.topicId)
                .setPartitions(List.of(0));

        ShareFetchResponseData response = worker.send(worker.fetch().setForgottenTopicsData(List.of(forgotten)));

        assertThat(RawWorker.partitions(response))
                .map(ShareFetchResponseData.PartitionData::partitionIndex)
                .containsExactly(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLastRequestAcknowledgesAndReleasesTheRest(boolean isFetch) {
        queue.append(10);
        RawWorker worker = queue.worker();
        worker.take();

        Errors error = isFetch
                ? worker.errorOf(worker.fetchAfter(0, 5, ACCEPT).setShareSessionEpoch(-1))
                : worker.errorOf(worker.acknowledgement(0, 5, ACCEPT).setShareSessionEpoch(-1));

        assertThat(error).isEqualTo(Errors.NONE);
        assertThat(queue.worker().take()).containsExactly("6-9 x2");
    }

    @Test
    void aMemberKeepsItsRecordsInANewSession() {
        queue.append(10);
        RawWorker worker = queue.worker();
        worker.take();

        assertThat(worker.take(worker.fetch(0).setShareSessionEpoch(0).setMaxWaitMs(0)))
                .isEmpty();
        assertThat(worker.acknowledge(0, 9, ACCEPT)).isEqualTo(Errors.NONE);
    }

    @Test
    void aClosedConnectionMakesRoomForAnotherSession() {
        List<RawWorker> workers = Stream.generate(() -> queue.worker().open(0))
                .limit(QueueBroker.SESSIONS_MAX)
                .toList();
        RawWorker late = queue.worker();
        assertThat(late.errorOf(late.fetch(0))).isEqualTo(Errors.SHARE_SESSION_LIMIT_REACHED);

        workers.getFirst().disconnect();

        Await.until(WorkQueue.SOON, () -> "a session", () -> late.errorOf(late.fetch(0)) == Errors.NONE);
        // The broker notices closed connections late, and the next test needs the room.
        workers.stream().skip(1).forEach(worker -> worker.send(worker.fetch().setShareSessionEpoch(-1)));
    }
}
