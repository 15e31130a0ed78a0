package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTrust;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A start marks each log as sure, unsure or short, and the mark lasts until the replica is in sync. */
class TrustAtStartTest {
    private final RestartedReplica replica = new RestartedReplica();

    @Test
    void aCleanStopLeavesASureLogEvenAfterAReboot() {
        replica.disk = replica.stop().disk.afterPowerLoss();

        assertThat(replica.start().trust()).isEqualTo(LogTrust.SURE);
        assertThat(replica.registersAsClean()).isTrue();
    }

    @Test
    void killsBeforeAndAfterTheRegistrationLeaveASureLog() {
        assertThat(replica.kill().start().kill().start().trust()).isEqualTo(LogTrust.SURE);
        replica.register();
        assertThat(replica.kill().start().trust()).isEqualTo(LogTrust.SURE);
    }

    @Test
    void aPowerFailureLeavesTheLogUnsureUntilTheNewRunIsInSync() {
        assertThat(replica.losePower().start().trust()).isEqualTo(LogTrust.UNSURE);
        assertThat(replica.kill().start().trust()).isEqualTo(LogTrust.UNSURE);
        replica.register();
        assertThat(replica.stop().start().trust()).isEqualTo(LogTrust.UNSURE);

        replica.register();
        replica.setInSync(2, 1);
        replica.broker.advance(1_000);

        assertThat(replica.kill().start().trust()).isEqualTo(LogTrust.SURE);
    }

    @Test
    void aTornEndIsUnsure() throws IOException {
        assertThat(replica.kill().cutSegment(2, 30).start().trust()).isEqualTo(LogTrust.UNSURE);
    }

    @Test
    void anEndBelowTheStoredHighWatermarkIsShort() throws IOException {
        replica.broker.advance(6_000);

        assertThat(replica.kill().cutSegment(2, 0).start().trust()).isEqualTo(LogTrust.SHORT);
    }

    @Test
    void anEndThatWasCutAfterACleanStopIsShort() throws IOException {
        replica.stop().cutSegment(2, 0).start();

        assertShortAndUnclean();
    }

    @Test
    void aLogThatWasDeletedAfterACleanStopIsShort() {
        replica.stop().deleteLog().start();

        assertShortAndUnclean();
    }

    @Test
    void aBackupOfAnEarlierRunIsShort() {
        replica.registerOtherRun(BrokerRegistration.HEALING_FEATURE);
        replica.stop().start();

        assertShortAndUnclean();
    }

    @Test
    void aBackupBesideALaterMarkerIsShort() throws IOException {
        ByteBuffer backup = AtomicFile.read(replica.disk, replica.ledger()).orElseThrow();
        AtomicFile.replace(replica.stop().disk, replica.ledger(), backup);
        replica.start();

        assertShortAndUnclean();
    }

    private void assertShortAndUnclean() {
        assertThat(replica.trust()).isEqualTo(LogTrust.SHORT);
        assertThat(replica.registersAsClean()).isFalse();
        assertThat(replica.kill().start().trust()).as("after a kill").isEqualTo(LogTrust.SHORT);
    }

    @Test
    void aCleanStopOfKafkaCounts() {
        replica.registerOtherRun("group.version");

        assertThat(replica.stop().start().trust()).isEqualTo(LogTrust.UNSURE);
        assertThat(replica.registersAsClean()).isTrue();
    }

    @Test
    void aDamagedLedgerProvesNothing() throws IOException {
        replica.stop().disk.flipBit(replica.ledger(), 8 * 30);

        assertThat(replica.start().trust()).isEqualTo(LogTrust.UNSURE);
        assertThat(replica.registersAsClean()).isFalse();
    }

    @Test
    void aFailedFsyncLeavesTheLogUnsure() {
        replica.disk.inject((operation, path) -> operation == SimulatedDisk.Operation.FORCE
                ? Optional.of(new IOException("Input/output error"))
                : Optional.empty());
        replica.broker.advance(6_000);

        assertThat(replica.kill().start().trust()).isEqualTo(LogTrust.UNSURE);
    }

    @Test
    void aMarkCountsAsStoredOnlyWhenTheDiskHasTakenIt() {
        CompletableFuture<Void> stored = new CompletableFuture<>();
        replica.setInSync(2);
        replica.disk.fillUp();
        replica.log().health().mark(LogTrust.SHORT);
        replica.broker.service.storeHealth(
                replica.broker.partition(RestartedReplica.TOPIC, 0), () -> stored.complete(null));
        replica.broker.advance(2_000);
        assertThat(stored).isNotDone();

        replica.disk.limitSpace(Long.MAX_VALUE);
        replica.broker.advance(1_000);

        assertThat(stored).isDone();
        assertThat(replica.losePower().start().trust()).isEqualTo(LogTrust.SHORT);
    }

    @Test
    void aLaterTopicOfTheSameNameInheritsNothing() throws IOException {
        replica.stop().deleteSegment(0).deleteSegment(2).start().register();
        replica.deleteTopic();
        replica.createTopic();
        replica.append("d", "e");

        assertThat(replica.kill().start().log().health().condition()).isEqualTo(LogCondition.SOUND);
    }
}
