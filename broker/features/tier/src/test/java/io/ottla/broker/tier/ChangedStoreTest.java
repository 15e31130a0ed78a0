package io.ottla.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.tier.LogTier;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.remote.Summary;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader loses no records when an operator or another cluster changes its store. */
class ChangedStoreTest {
    private static final Path MOUNTED = Path.of("/bucket");
    private static final Path UNMOUNTED = Path.of("/volume");
    private static final int RESTORED_EPOCH = 1_000_000;

    private final LeaderWithBucket leader = new LeaderWithBucket();

    @BeforeEach
    void leaveTwoSegmentsInTheBucketOnly() {
        leader.produce(3);
        leader.freeDisk();
    }

    @ParameterizedTest
    @CsvSource({"true, Mount the folder", ", t-0 has uploaded records"})
    void anUnmountedFolderGetsNothingUntilItIsBack(String claim, String advice) throws IOException {
        leader.broker.disk.rename(MOUNTED, UNMOUNTED);
        leader.setClaim(claim);
        leader.broker.createTopic("new", 1, "remote.storage.enable", "true");
        leader.produce(2);
        leader.freeDisk();

        assertThat(leader.log().tier().localStartOffset()).isEqualTo(2);
        assertThat(leader.keys()).isEmpty();
        assertThat(leader.tiering.snapshot().trouble().orElseThrow())
                .contains(advice)
                .doesNotContain("delete-records");

        leader.broker.disk.rename(UNMOUNTED, MOUNTED);
        leader.pass();

        assertThat(leader.uploaded()).containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void anUploadDuringWhichTheMountVanishesFreesNoDisk() throws IOException {
        leader.store.before = call -> {
            if (call.matches("put .*\\.log") && !leader.broker.disk.exists(UNMOUNTED)) {
                leader.broker.disk.rename(MOUNTED, UNMOUNTED);
            }
        };
        leader.set("local.retention.bytes", -2);
        leader.produce(1);

        assertThat(leader.uploaded()).as("the strays").containsExactly(2L);
        assertThat(leader.tiering.snapshot().uploadedSegments()).isEqualTo(3);
        assertThat(leader.tieredOffset()).isEqualTo(LogTier.UNKNOWN);
    }

    @Test
    void aLostStoreIsClaimedAgainOnlyOnceTheOperatorHasGivenItUp() throws IOException {
        leader.bucket.deleteAll("");
        leader.log().advanceLogStartOffset(2);
        leader.produce(1);
        assertThat(leader.keys()).isEmpty();

        leader.setClaim(null);
        leader.pass();
        leader.pass();
        assertThat(leader.uploaded()).containsExactly(2L);
        assertThat(leader.tiering.isClaimed()).isTrue();
    }

    @Test
    void anEmptyStoreThatAnotherBrokerHasClaimedGetsNoUploads() throws IOException {
        leader.broker.disk.rename(MOUNTED, UNMOUNTED);
        leader.bucket.claim("cluster-of-the-test");
        leader.produce(2);

        assertThat(leader.uploaded()).isEmpty();
    }

    @Test
    void aBucketWithSegmentsAndNoOwnerIsClaimed() throws IOException {
        leader.bucket.deleteAll("p/ottla/");
        leader.setClaim(null);
        leader.produce(1);

        assertThat(leader.uploaded()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void aClusterWhoseBucketIsTakenOverKeepsTheRecordsThatItCouldNotUpload() throws IOException {
        leader.bucket.claim("other");
        leader.pass();
        leader.produce(3);
        leader.bucket.summarize(leader.name, new Summary(RESTORED_EPOCH, 5), RemoteCatalog.EMPTY);
        leader.electAgain();

        assertThat(leader.log().tier().localStartOffset()).isEqualTo(2);
    }

    @Test
    void aDeletionDuringATakeOverLeavesTheObjectsToTheNewOwner() throws IOException {
        leader.store.before = WatchedStore.refusing("get .*owner");
        leader.bucket.claim("other");
        leader.deletedInLog.add(leader.name.topicId());
        leader.broker.deleteTopic(leader.name.topicId());
        leader.pass();

        assertThat(leader.uploaded()).hasSize(2);
        assertThat(leader.bucket.tombstones()).isEmpty();
    }

    @Test
    void aDeletionLeavesTheObjectsToARestoreUnderTheSameClusterId() throws IOException {
        leader.bucket.summarize(leader.name, new Summary(RESTORED_EPOCH, 0), RemoteCatalog.EMPTY);
        leader.deletedInLog.add(leader.name.topicId());
        leader.broker.deleteTopic(leader.name.topicId());
        leader.pass();

        assertThat(leader.uploaded()).hasSize(2);
    }

    @Test
    void aRestoreUnderTheSameClusterIdEndsTheUploadsAtOnce() throws IOException {
        leader.bucket.summarize(leader.name, new Summary(RESTORED_EPOCH, 0), RemoteCatalog.EMPTY);
        leader.produce(2);

        assertThat(leader.uploaded()).containsExactly(0L, 1L);
    }

    @Test
    void theOnlyCopyOfASegmentOutlivesItsManifest() throws IOException {
        RemoteSegment first = leader.listing().catalog().segments().getFirst();
        String records = leader.bucket.keys().log(first);
        leader.bucket.store().delete(leader.bucket.keys().manifest(first));
        leader.pass(Bucket.ABANDONED_MS + 1);

        assertThat(leader.keys()).contains(records);

        leader.log().advanceLogStartOffset(1);
        leader.pass();

        assertThat(leader.keys()).doesNotContain(records);
    }
}
