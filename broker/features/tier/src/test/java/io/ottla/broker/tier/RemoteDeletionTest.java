package io.ottla.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.Erasure;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.remote.SegmentWriter;
import io.ottla.storage.remote.Summary;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Objects go by retention, with tiering, or with their topic, and for no other reason. */
class RemoteDeletionTest {
    private final LeaderWithBucket leader = new LeaderWithBucket();

    @BeforeEach
    void uploadThreeSegments() {
        leader.set("message.timestamp.type", "LogAppendTime");
        leader.produce(2);
        leader.pass(60_000);
        leader.produce(2);
    }

    private void turnOff() {
        leader.set("remote.log.delete.on.disable", true);
        leader.set("remote.storage.enable", false);
        leader.pass();
    }

    @ParameterizedTest
    @CsvSource({"retention.ms, 60000", "retention.bytes, 100"})
    void retentionCountsBothTiers(String key, long limit) throws IOException {
        leader.freeDisk();
        leader.set(key, limit);
        leader.pass();

        assertThat(leader.log().logStartOffset()).isEqualTo(2);
        assertThat(leader.uploaded()).containsExactly(2L);
        assertThat(leader.listing().summaries()).containsExactly(new Summary(0, 2));
    }

    @Test
    void aKillJustAfterRetentionKeepsTheStart() {
        leader.set("retention.ms", 60_000);
        leader.pass();

        var next = leader.broker.startAgain(leader.broker.disk.afterKill(), LeaderWithBucket.CONFIGS);

        assertThat(next.partition("t", 0).log().logStartOffset()).isEqualTo(2);
    }

    @Test
    void retentionStopsAtAnUnreadableManifest() throws IOException {
        leader.freeDisk();
        RemoteSegment second = leader.listing().catalog().segments().get(1);
        leader.bucket.store().put(leader.bucket.keys().manifest(second), ObjectBody.of(new byte[1]));
        leader.electAgain();

        leader.set("retention.ms", 1);
        leader.pass();

        assertThat(leader.log().logStartOffset()).isEqualTo(1);
    }

    @Test
    void noSegmentGoesBeforeTheBucketKnowsTheStart() throws IOException {
        leader.store.before = WatchedStore.refusing("put .*summary");
        leader.log().advanceLogStartOffset(2);
        leader.pass();

        assertThat(leader.uploaded()).hasSize(3);
    }

    @Test
    void noSegmentIsUploadedBeforeTheBucketKnowsTheStart() throws IOException {
        leader.store.before = WatchedStore.refusing("put .*summary");
        leader.log().advanceLogStartOffset(2);

        leader.produce(2);

        assertThat(leader.uploaded()).hasSize(3);
    }

    @Test
    void aNewLeaderTakesOverTheNotedStart() throws IOException {
        leader.bucket.summarize(leader.name, new Summary(0, 2), RemoteCatalog.EMPTY);
        leader.electAgain();

        assertThat(leader.log().logStartOffset()).isEqualTo(2);
    }

    @Test
    void aDeposedLeaderDeletesNothing() throws IOException {
        leader.bucket.summarize(leader.name, new Summary(1, 0), RemoteCatalog.EMPTY);
        leader.log().advanceLogStartOffset(2);
        leader.pass();

        assertThat(leader.uploaded()).hasSize(3);
    }

    @Test
    void uploadsGoOnWithoutTheRightToDelete() {
        leader.store.before = WatchedStore.refusing("delete .*");
        leader.log().advanceLogStartOffset(2);
        leader.produce(2);

        assertThat(leader.tieredOffset()).isEqualTo(5);
    }

    @Test
    void objectsWithoutAManifestGoAfterADayAndUnknownOnesStay() throws IOException {
        String unknown = leader.bucket.keys().segmentsOf(leader.name) + "notes.log";
        leader.bucket.store().put(unknown, ObjectBody.of(new byte[1]));
        new SegmentWriter(leader.bucket, leader.name, 3, Uuid.ZERO).putLog(ObjectBody.of(new byte[1]));
        leader.pass(Bucket.ABANDONED_MS / 2);
        assertThat(leader.listing().orphans()).hasSize(1);

        leader.pass(Bucket.ABANDONED_MS / 2);

        assertThat(leader.listing().orphans()).isEmpty();
        assertThat(leader.keys()).contains(unknown);
    }

    @Test
    void turningTieringOffLeavesOnlyANote() throws IOException {
        turnOff();

        assertThat(leader.keys())
                .containsExactlyInAnyOrder(
                        "p/ottla/owner", leader.bucket.keys().erasure(leader.name, new Erasure(0, 3)));
    }

    @Test
    void theNoteGoesWhenTheErasedRecordsAreUploadedAgain() throws IOException {
        turnOff();
        leader.store.before = WatchedStore.refusing("put .*log");
        leader.set("remote.storage.enable", true);
        leader.pass();
        assertThat(leader.listing().erasures()).hasSize(1);

        leader.store.before = WatchedStore.NOTHING;
        leader.pass();

        assertThat(leader.listing().erasures()).isEmpty();
        assertThat(leader.log().logStartOffset()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"3, 2", "1, 0"})
    void aLeaderThatHasMissedTheTimeWithoutTieringSkipsOnlyErasedRecords(long erasedEnd, long start)
            throws IOException {
        leader.freeDisk();
        leader.bucket.noteErased(leader.name, new Erasure(0, erasedEnd));
        leader.bucket.delete(leader.listing().catalog().segments().get(1));

        leader.electAgain();

        assertThat(leader.log().logStartOffset()).isEqualTo(start);
    }

    @Test
    void deletionsThatArriveAfterTieringIsOnAgainLoseNothing() throws IOException {
        List<RemoteSegment> old = leader.listing().catalog().segments();
        leader.store.before = WatchedStore.refusing("delete .*");
        turnOff();
        leader.set("remote.storage.enable", true);
        leader.pass();
        for (RemoteSegment segment : old) {
            leader.bucket.delete(segment);
        }

        assertThat(leader.uploaded()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void turningOffStopsAtALeaderThatHasMissedTheNote() throws IOException {
        leader.store.before = WatchedStore.on(
                "put .*dropped", call -> leader.bucket.summarize(leader.name, new Summary(1, 0), RemoteCatalog.EMPTY));
        turnOff();

        assertThat(leader.uploaded()).hasSize(3);
    }

    @Test
    void aTopicThatIsDeletedDuringAnOutageIsSweptAfterIt() throws IOException {
        leader.store.before = WatchedStore.refusing(".*");
        leader.deletedInLog.add(leader.name.topicId());
        leader.broker.deleteTopic(leader.name.topicId());
        leader.pass();
        leader.deletedInLog.clear();
        leader.store.before = WatchedStore.NOTHING;
        leader.pass();
        assertThat(leader.keys()).containsExactly("p/ottla/deleted/" + leader.name.topicId(), "p/ottla/owner");

        leader.pass(Bucket.ABANDONED_MS);

        assertThat(leader.keys()).containsExactly("p/ottla/owner");
    }

    @Test
    void aTopicThatJustVanishesIsKeptUntilTheMetadataLogShowsItsDeletion() throws IOException {
        leader.broker.deleteTopic(leader.name.topicId());
        leader.pass(Bucket.ABANDONED_MS);
        assertThat(leader.uploaded()).hasSize(3);

        leader.deletedInLog.add(leader.name.topicId());
        leader.pass(Bucket.ABANDONED_MS);
        leader.pass();

        assertThat(leader.uploaded()).isEmpty();
    }

    @Test
    void aDeletedTopicWithOnlyASummaryIsSwept() throws IOException {
        var gone = new RemotePartition("gone", new Uuid(9, 9), 0);
        leader.bucket.summarize(gone, new Summary(0, 0), RemoteCatalog.EMPTY);
        leader.deletedInLog.add(gone.topicId());

        leader.pass(Bucket.ABANDONED_MS);
        leader.pass();

        assertThat(leader.bucket.newestSummary(gone)).isEmpty();
    }

    /** The caretaker's own metadata log may begin after the deletion. */
    @Test
    void aBrokerThatIsNotTheCaretakerNotesADeletionFromBeforeItsStart() throws IOException {
        leader.broker.apply(new RegisterBrokerRecord().brokerId(0).fenced(false));
        leader.broker.publishWithoutSettling();
        var gone = new RemotePartition("gone", new Uuid(9, 9), 0);
        leader.bucket.summarize(gone, new Summary(0, 0), RemoteCatalog.EMPTY);
        leader.deletedInLog.add(gone.topicId());

        leader.pass(Bucket.ABANDONED_MS);

        assertThat(leader.tiering.isCaretaker()).isFalse();
        assertThat(leader.bucket.tombstones()).containsKey(gone.topicId());
    }

    @Test
    void aLockedTopicDoesNotKeepTheObjectsOfOthers() throws IOException {
        var locked = new RemotePartition("locked", new Uuid(8, 8), 0);
        var gone = new RemotePartition("gone", new Uuid(9, 9), 0);
        for (RemotePartition partition : List.of(locked, gone)) {
            leader.bucket.summarize(partition, new Summary(0, 0), RemoteCatalog.EMPTY);
            leader.bucket.noteDeleted(partition.topicId());
        }
        leader.store.before = WatchedStore.refusing("delete .*" + locked.topicId() + ".*");
        leader.pass();

        assertThat(leader.bucket.newestSummary(locked)).isPresent();
        assertThat(leader.bucket.newestSummary(gone)).isEmpty();
    }

    @Test
    void aTombstoneDoesNotHarmATopicThatExists() throws IOException {
        leader.bucket.noteDeleted(leader.name.topicId());
        leader.pass();

        assertThat(leader.uploaded()).hasSize(3);
    }
}
