package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.DeleteTopics;
import io.ottla.controller.decide.UpdateFeatures;
import io.ottla.controller.decide.UpdateFeatures.Update;
import io.ottla.controller.decide.UpdateFeatures.UpgradeType;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.record.Checkpoint;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the opening of a controller: formatting, elections, and folders that it refuses. */
final class ControllerStartTest {
    private final Harness harness = new Harness(1);

    @Test
    void anEmptyFolderIsFormattedForASingleVoter() throws IOException {
        harness.open();

        assertThat(harness.disk.list(Harness.FOLDER)).containsExactly("__cluster_metadata-0", "bootstrap.checkpoint");
        assertThat(harness.files(".checkpoint")).containsExactly("00000000000000000000-0000000000.checkpoint");
        assertThat(harness.image().metadataVersion().level()).isEqualTo(MetadataVersion.HIGHEST);
        assertThat(harness.loop().finalizedFeatures())
                .isEqualTo(Map.of(
                        "metadata.version",
                        MetadataVersion.HIGHEST,
                        "kraft.version",
                        (short) 1,
                        "group.version",
                        (short) 1,
                        "transaction.version",
                        (short) 2,
                        "share.version",
                        (short) 2,
                        "streams.version",
                        (short) 1,
                        "eligible.leader.replicas.version",
                        (short) 1));
    }

    @Test
    void everyStartBeginsANewEpoch() throws IOException {
        harness.open();
        assertThat(harness.loop().quorum().leaderEpoch()).isEqualTo(1);
        assertThat(harness.killAndOpen().loop().quorum().leaderEpoch()).isEqualTo(2);
        assertThat(harness.losePowerAndOpen().loop().quorum().leaderEpoch()).isEqualTo(3);
    }

    @Test
    void theQuorumIsDescribed() throws IOException {
        harness.open();

        QuorumInfo quorum = harness.loop().quorum();

        assertThat(quorum.leaderId()).hasValue(Harness.NODE);
        assertThat(quorum.highWatermark()).hasValue(harness.image().applied().offset() + 1);
        assertThat(quorum.voters()).singleElement().satisfies(voter -> {
            assertThat(voter.id()).isEqualTo(Harness.NODE);
            assertThat(voter.directoryId()).isEqualTo(Harness.DIRECTORY);
            assertThat(voter.logEndOffset()).isEqualTo(quorum.highWatermark().getAsLong());
            assertThat(voter.lastFetchTimestampMs()).isEqualTo(harness.nowMs);
            assertThat(voter.endpoints().get(0).port()).isEqualTo(9093);
        });
    }

    @Test
    void staticVotersAreNotStored() throws IOException {
        harness.voters = List.of(new ControllerSettings.Voter(Harness.NODE, "localhost", 9093));
        harness.open();
        harness.startBroker();
        List<CreateTopics.Outcome> created = harness.call(Harness.topic("t", 1));

        assertThat(created.get(0)).isInstanceOf(CreateTopics.Created.class);
        assertThat(harness.files(".checkpoint")).isEmpty();
        assertThat(harness.loop().finalizedFeatures()).doesNotContainKey("kraft.version");
        assertThat(harness.killAndOpen().image().topics().topic("t")).isNotNull();
        assertThat(harness.loop().quorum().leaderEpoch()).isEqualTo(2);
    }

    @Test
    void staticVotersMoveIntoTheLogWithTheKraftVersion() throws IOException {
        harness.voters = List.of(new ControllerSettings.Voter(Harness.NODE, "localhost", 9093));
        harness.open();
        Update kraftVersion = new Update("kraft.version", (short) 1, UpgradeType.UPGRADE);

        harness.call(new UpdateFeatures(List.of(kraftVersion), true));
        assertThat(harness.loop().finalizedFeatures()).doesNotContainKey("kraft.version");

        harness.call(new UpdateFeatures(List.of(kraftVersion), false));
        assertThat(harness.loop().finalizedFeatures()).containsEntry("kraft.version", (short) 1);
        assertThat(harness.loop().quorum().voters().getFirst().directoryId()).isEqualTo(Harness.DIRECTORY);
        long end = harness.loop().quorum().highWatermark().getAsLong();
        harness.call(new UpdateFeatures(List.of(kraftVersion), false));
        assertThat(harness.loop().quorum().highWatermark()).hasValue(end);

        harness.losePowerAndOpen();
        assertThat(harness.loop().finalizedFeatures()).containsEntry("kraft.version", (short) 1);
        assertThat(harness.loop().quorum().voters().getFirst().directoryId()).isEqualTo(Harness.DIRECTORY);
    }

    /** Ottla may start without {@code controller.quorum.voters} in a folder that Kafka wrote with this setting. */
    @Test
    void withoutVotersInTheSettingsTheVotersOfTheLastElectionAreUsed() throws IOException {
        harness.voters = List.of(new ControllerSettings.Voter(Harness.NODE, "localhost", 9093));
        harness.open();
        harness.startBroker();
        harness.call(Harness.topic("t", 1));
        harness.voters = List.of();

        assertThat(harness.killAndOpen().image().topics().topic("t")).isNotNull();
        assertThat(harness.loop().quorum().voters()).hasSize(1);
    }

    @Test
    void anEmptyFolderIsNotFormattedForSeveralVoters() {
        harness.voters = List.of(
                new ControllerSettings.Voter(Harness.NODE, "localhost", 9093),
                new ControllerSettings.Voter(2, "localhost", 9094));

        assertThatThrownBy(harness::open).isInstanceOf(IOException.class).hasMessageContaining("not the only voter");
    }

    @Test
    void anotherDirectoryIdThanTheVotersIsRefused() throws IOException {
        harness.open();
        harness.disk = harness.disk.afterKill();
        harness.directory = new Uuid(6, 6);

        assertThatThrownBy(harness::open)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("meta.properties says directory.id=" + harness.directory)
                .hasMessageContaining("belongs to directory.id=" + Harness.DIRECTORY);
    }

    /**
     * The broker may be killed before it deletes the topic's logs. It then deletes them at its next start, although the
     * snapshot no longer has the topic.
     */
    @Test
    void aDeletedTopicIsStillKnownAsDeletedAfterASnapshot() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(1, 0);
        harness.open();
        harness.startBroker();
        harness.call(Harness.topic("kept", 1));
        harness.call(Harness.topic("gone", 1));
        Uuid gone = harness.image().topics().topic("gone").id();
        harness.call(new DeleteTopics(List.of(new DeleteTopics.ById(gone))));
        harness.turn();

        assertThat(harness.killAndOpen().loop().deletedTopics()).containsExactly(gone);
    }

    @Test
    void aNewListenerFirstGetsTheWholeImage() throws IOException {
        harness.open();
        harness.startBroker();
        harness.call(Harness.topic("t", 2));
        StringBuilder seen = new StringBuilder();
        harness.loop().addListener((before, after, delta) -> {
            seen.append(before.topics().byName().keySet())
                    .append(after.topics().byName().keySet())
                    .append(delta.topics().size())
                    .append(' ');
        });

        harness.turn();
        harness.call(Harness.topic("u", 1));

        assertThat(seen).hasToString("[][t]1 [t][t, u]1 ");
    }

    /**
     * Kafka's formatter writes the feature levels to the first snapshot only. Kafka's broker looks for them in the log.
     * So the controller copies them there.
     */
    @Test
    void theLevelsOfKafkasFormatterAreWrittenToTheLog() throws IOException {
        MetadataFolder folder = new MetadataFolder(Harness.FOLDER);
        OffsetAndEpoch first = new OffsetAndEpoch(0, 0);
        FeatureLevelRecord level =
                new FeatureLevelRecord().name(MetadataVersion.FEATURE).featureLevel((short) 30);
        harness.disk.createFolders(folder.log());
        new CheckpointFiles(harness.disk)
                .write(
                        new CheckpointFiles.Plan(
                                folder.unfinishedSnapshot(first),
                                folder.snapshot(first),
                                0,
                                new Checkpoint.Header(0, Optional.empty()),
                                out -> out.accept(new VersionedRecord(level, 0))),
                        0);
        harness.voters = List.of(new ControllerSettings.Voter(Harness.NODE, "localhost", 9093));

        harness.open();
        assertThat(harness.image().metadataVersion().level()).isEqualTo((short) 30);

        harness.disk.delete(folder.snapshot(first));
        assertThat(harness.killAndOpen().image().metadataVersion().level()).isEqualTo((short) 30);
    }
}
