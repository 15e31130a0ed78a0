package io.ottla.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.shard.Waiting;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.storage.budget.StateKind;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A segment counts as uploaded only when the bucket surely has it. */
class UploadTest {
    private final LeaderWithBucket leader = new LeaderWithBucket();

    @Test
    void theManifestsCountAgainstTheBudgetUntilTheirTermEnds() {
        leader.produce(2);
        long ofOneBytes = leader.budget.usedBytes(StateKind.MANIFESTS);
        leader.produce(3);
        long ofFourBytes = leader.budget.usedBytes(StateKind.MANIFESTS);
        leader.electAgain();

        assertThat(ofFourBytes).isGreaterThan(3 * ofOneBytes);
        assertThat(leader.budget.usedBytes(StateKind.MANIFESTS)).isEqualTo(ofFourBytes);
    }

    @Test
    void closedSegmentsAreUploadedOnceAsTheyAre() throws IOException {
        leader.produce(3);
        leader.electAgain();

        assertThat(leader.uploaded()).containsExactly(0L, 1L);
        assertThat(leader.tieredOffset()).isEqualTo(2);
        String key =
                leader.bucket.keys().log(leader.listing().catalog().segments().getFirst());
        assertThat(leader.bucket.store().find(key).map(ByteBuffer::wrap))
                .contains(leader.broker.disk.content(firstFile()));
    }

    private Path firstFile() {
        return leader.log().folder().resolve("00000000000000000000.log");
    }

    @ParameterizedTest
    @ValueSource(strings = {".*", "list .*", "put .*summary", "put .*log", "put .*indexes", "put .*manifest"})
    void segmentsWaitWhileTheStoreRefuses(String calls) throws IOException {
        leader.store.before = WatchedStore.refusing(calls);
        leader.produce(3);
        leader.freeDisk();

        assertThat(leader.log().tier().localStartOffset()).isZero();
        assertThat(leader.figures().backlog().oldestAgeMs()).isEqualTo(4_000);
        assertThat(leader.figures().trouble().orElseThrow()).contains("t-0", "access denied");

        leader.store.before = WatchedStore.NOTHING;
        leader.pass(Bucket.ABANDONED_MS + 1);

        assertThat(leader.uploaded()).containsExactly(0L, 1L);
        assertThat(leader.listing().orphans()).isEmpty();
        assertThat(leader.figures().backlog()).isEqualTo(TierSnapshot.Backlog.NONE);
        assertThat(leader.figures().trouble()).isEmpty();
    }

    @Test
    void anUploadWhoseAnswerIsLostIsFoundAndKept() throws IOException {
        leader.store.after = WatchedStore.refusing("put .*manifest");
        leader.produce(2);

        assertThat(leader.uploaded()).containsExactly(0L);
        assertThat(leader.tieredOffset()).isEqualTo(1);
    }

    @Test
    void anObjectThatTheStoreHasCutGetsNoManifest() throws IOException {
        leader.store.after = WatchedStore.on(
                "put .*log", call -> leader.bucket.store().put(call.substring(4), ObjectBody.of(new byte[1])));
        leader.produce(2);

        assertThat(leader.keys()).allMatch(key -> key.startsWith("p/ottla/"));
        assertThat(leader.tieredOffset()).isZero();
    }

    @Test
    void aDamagedSegmentIsReportedAndNotUploaded() throws IOException {
        leader.produce(1);
        leader.broker.disk.flipBit(firstFile(), 65 * 8);
        leader.produce(1);

        assertThat(leader.uploaded()).isEmpty();
        assertThat(leader.log().health().isDamaged()).isTrue();
    }

    @Test
    void anUploadEndsWithItsLeadership() throws IOException {
        leader.store.after =
                WatchedStore.on("put .*indexes", call -> leader.broker.elect(leader.name.topicId(), 0, -1));
        leader.produce(2);

        assertThat(leader.keys()).allMatch(key -> key.startsWith("p/ottla/"));
    }

    @Test
    void aSegmentCountsOnlyAfterTheListenerHasTakenIt() throws IOException {
        leader.tiering.listen(new TierListener() {
            @Override
            public void stored(List<RemoteSegment> segments, Waiting waiting) throws IOException {
                throw new IOException("not now");
            }
        });
        leader.produce(2);

        assertThat(leader.uploaded()).containsExactly(0L);
        assertThat(leader.tieredOffset()).isNotPositive();
    }

    @Test
    void theBucketOfAnotherClusterStaysAsItIsUntilItIsTakenOver() throws IOException {
        leader.bucket.claim("other");
        leader.produce(2);

        assertThat(leader.keys()).containsExactly("p/ottla/owner");
        assertThat(leader.tiering.snapshot().trouble().orElseThrow()).contains("cluster other", "--take-over");

        leader.bucket.claim("cluster-of-the-test");
        leader.pass();

        assertThat(leader.uploaded()).containsExactly(0L);
    }

    @Test
    void aStoreWithoutTheEarlierUploadsGetsNoMoreUntilTheyAreGivenUp() throws IOException {
        leader.produce(3);
        leader.freeDisk();
        leader.bucket.deleteAll("");
        leader.bucket.claim(leader.tiering.clusterId());
        leader.electAgain();
        leader.produce(1);

        assertThat(leader.uploaded()).isEmpty();
        assertThat(leader.log().logStartOffset()).isZero();
        assertThat(leader.figures().hasGap()).isTrue();
        assertThat(leader.figures().trouble().orElseThrow()).contains("from 0 to 1", "rsm.config.key.prefix");

        leader.log().advanceLogStartOffset(2);
        leader.pass();

        assertThat(leader.uploaded()).containsExactly(2L);
    }

    @Test
    void aNewLeaderTakesTheManifestsFromTheSummary() {
        leader.produce(18);
        leader.electAgain();
        leader.store.before = WatchedStore.refusing("get .*manifest");
        leader.electAgain();

        assertThat(leader.tieredOffset()).isEqualTo(17);
    }

    @Test
    void theQuotaSpreadsUploadsOverTime() {
        List<Long> timesMs = new ArrayList<>();
        leader.store.after = WatchedStore.on("put .*log", call -> timesMs.add(leader.broker.nowMs()));
        leader.tiering.configure(BrokerConfigs.of(Map.of("remote.log.manager.copy.max.bytes.per.second", "1")));
        leader.produce(4);

        assertThat(timesMs.get(2) - timesMs.get(1)).isEqualTo(leader.log().sizeBytes() / 4 * 1_000);
    }

    @Test
    void eitherCopyLagReleasesASegment() throws IOException {
        leader.set("message.timestamp.type", "LogAppendTime");
        leader.set("remote.copy.lag.ms", 60_000);
        leader.set("remote.copy.lag.bytes", 100);
        leader.produce(3);
        assertThat(leader.uploaded()).containsExactly(0L);
        assertThat(leader.figures().backlog().segments()).isZero();

        leader.pass(60_000);

        assertThat(leader.uploaded()).containsExactly(0L, 1L);
    }

    @Test
    void aTopicThatCopiesNoMoreKeepsItsUploads() throws IOException {
        leader.produce(2);
        leader.set("remote.log.copy.disable", true);
        leader.produce(2);

        assertThat(leader.uploaded()).containsExactly(0L);
    }
}
