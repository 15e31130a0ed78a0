package io.ottla.broker.status.rule;

import static io.ottla.broker.status.rule.Facts.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.broker.api.sign.Viewer;
import io.ottla.broker.data.follow.KeptOffsets;
import io.ottla.broker.net.Crowd;
import io.ottla.broker.status.ClusterState.Folder;
import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.ClusterState.Topic;
import io.ottla.broker.status.ClusterState.Transaction;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Level;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.Quorum.State;
import io.ottla.storage.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each fault of a cluster leads to its finding, with the cause and a command that fits. */
class StatusRulesTest {
    private static final Folder ROOMY = new Folder("/a", true, 100, 90, "", 5);

    private final Facts facts = new Facts();

    @Test
    void aHealthyClusterHasNoFinding() {
        facts.topic("t", ALL, ALL, 2).second(ROOMY);
        facts.groups.add(new Group("busy", "classic", false, 900_000, false));
        facts.groups.add(new Group("assigning", "classic", true, 900_000, false));
        facts.transactions.add(new Transaction("young", 59_000, false));

        assertThat(facts.findings()).isEmpty();
        assertThat(Status.of(facts.state()).verdict()).isEqualTo("All is well: 3 brokers, 1 topic, 2 groups");
    }

    @Test
    void aDeadNodeIsTheCauseOfEachFindingAboutItsPartitions() {
        facts.broker(3, Presence.DOWN)
                .topic("lost", List.of(3, 2), List.of(), 1)
                .topic("refusing", ALL, List.of(1, 2), 3)
                .topic("thin", ALL, List.of(1, 2), 2);
        facts.quorum = Facts.voters(State.CAUGHT_UP, State.CAUGHT_UP, State.SILENT);

        assertThat(facts.kinds())
                .containsExactly(
                        Kind.NO_LEADER,
                        Kind.WRITES_REFUSED,
                        Kind.BROKER_DOWN,
                        Kind.UNDER_REPLICATED,
                        Kind.MIN_INSYNC_HIGH);
        assertThat(facts.findings().get(1).cause()).isEqualTo("This concerns refusing-0. Broker 3 is down.");
        assertThat(facts.command(Kind.NO_LEADER)).contains("--election-type unclean --topic=lost --partition=0");
        assertThat(facts.command(Kind.BROKER_DOWN)).isEmpty();
        assertThat(facts.command(Kind.MIN_INSYNC_HIGH)).contains("--topic=refusing --add-config min.insync.replicas=2");
    }

    @Test
    void anElectionWaitsOnlyForTheBrokersOfPartitionsWithARunningReplica() {
        facts.broker(2, Presence.DOWN)
                .broker(3, Presence.DOWN)
                .topic("pair", List.of(1, 2), List.of(), 1)
                .topic("single", List.of(3), List.of(), 1);

        assertThat(facts.findings().getFirst().cause())
                .endsWith("Broker 2 is down. Broker 3 is down. The election waits for broker 2, which may have records"
                        + " that the running replicas lack.");
    }

    @Test
    void truncatedRecordsCountAlsoWhereTheFollowerHadNotLearnedOfTheirCommit() {
        List<KeptOffsets> kept = List.of(
                new KeptOffsets(new TopicPartition("t", 0), 50, 0), new KeptOffsets(new TopicPartition("t", 1), 0, 50));
        Viewer admin = new Viewer(true, topic -> true, topic -> true, group -> true);
        facts.says(2, Sign.shown(Signs.ofKept(kept), admin).toArray(Sign[]::new));

        assertThat(facts.findings())
                .extracting(Finding::sentence)
                .containsExactly("100 records truncated, and kept on broker 2");
    }

    @Test
    void noElectionIsAdvisedWithoutARunningReplica() {
        facts.broker(3, Presence.DOWN).topic("t", List.of(3), List.of(), 1);

        assertThat(facts.command(Kind.NO_LEADER)).isEmpty();
    }

    @Test
    void allPartitionsAreElectedOnlyIfAllAreKnown() {
        facts.broker(3, Presence.DOWN).topic("a", ALL, List.of(), 2).topic("b", ALL, List.of(), 2);
        assertThat(facts.command(Kind.NO_LEADER)).contains("--all-topic-partitions");

        facts.gaps.add(new Gap(Gap.Part.TOPICS, ""));
        assertThat(facts.command(Kind.NO_LEADER)).contains("--topic=a --partition=0");
    }

    @Test
    void manyTopicsGetTheirReplicasInSteps() {
        IntStream.rangeClosed(0, 10).forEach(index -> facts.topic("t" + index, List.of(1), List.of(1), 1));

        assertThat(facts.command(Kind.SINGLE_REPLICA)).contains("--topic=t0,").endsWith(",t9 --at");
    }

    @Test
    void aDeadBrokerIsDrainedOrRemovedOnlyIfAllTopicsAreKnown() {
        facts.broker(4, Presence.DOWN);
        assertThat(facts.command(Kind.BROKER_DOWN)).isEqualTo("ottla kafka-cluster unregister --at --id 4");

        facts.topic("t", List.of(1, 2, 4), List.of(1, 2), 2);
        assertThat(facts.command(Kind.BROKER_DOWN)).isEqualTo("ottla drain 4 --apply --force --at");

        facts.gaps.add(new Gap(Gap.Part.TOPICS, ""));
        assertThat(facts.command(Kind.BROKER_DOWN)).isEmpty();
    }

    @Test
    void aQuorumNeedsItsLeaderAndItsVoters() {
        facts.quorum = Facts.voters(State.CAUGHT_UP, State.BEHIND, State.SILENT);
        assertThat(facts.kinds()).containsExactly(Kind.CONTROLLER_AWAY, Kind.CONTROLLER_AWAY);

        facts.quorum = Optional.of(Quorum.INACTIVE);
        assertThat(facts.kinds()).containsExactly(Kind.NO_CONTROLLER);
    }

    @Test
    void aMoveIsOnlyANote() {
        var moving = new Partition(new TopicPartition("t", 0), 1, ALL, List.of(1, 2), List.of(3), List.of(), 1);
        facts.topics.add(new Topic("t", false, false, List.of(moving)));

        assertThat(facts.kinds()).containsExactly(Kind.MOVES);
        assertThat(Status.of(facts.state()).level()).isEqualTo(Level.GOOD);
    }

    @ParameterizedTest
    @CsvSource({
        "10, 100, ''",
        "9, 100, 'has 9 % left, and is full in about 4 days'",
        "40, 5, ''",
        "39, 5, about 5 hours"
    })
    void aDiskCountsWhenItIsNearlyFullOrFillsFast(int freePercent, int hours, String sentence) {
        facts.second(
                new Folder("/a", true, 100, freePercent, "big", 60),
                Sign.ofBroker(Sign.Type.DISK_FILLS, Duration.ofHours(hours).toMillis(), "/a"));

        assertThat(facts.findings())
                .hasSize(sentence.isEmpty() ? 0 : 1)
                .allMatch(
                        one -> one.sentence().endsWith(sentence) && one.cause().endsWith(" is big."));
    }

    @Test
    void aFailedFolderExplainsItsReplicas() {
        facts.second(new Folder("/a", false, -1, -1, "", -1)).topic("t", ALL, List.of(1, 3), 2);

        assertThat(facts.kinds()).containsExactly(Kind.FOLDER_OFFLINE, Kind.UNDER_REPLICATED);
        assertThat(facts.findings().getLast().cause()).endsWith("Broker 2 has a log directory that is offline.");
    }

    @ParameterizedTest
    @CsvSource({"FILES, SLOW_READERS", "PLACES, CONNECTIONS_FULL"})
    void aCrowdIsNamedByItsBrokerAndItsBusiestAddress(Crowd.Shortage shortage, Kind kind) {
        facts.says(2, Signs.of(new Crowd(shortage, 300, "10.0.0.7", 280)));

        assertThat(facts.kinds()).containsExactly(kind);
        assertThat(facts.findings().getFirst().sentence()).contains("broker 2");
        assertThat(facts.findings().getFirst().cause()).contains("300 connections, 280 of them from 10.0.0.7.");
    }

    @ParameterizedTest
    @CsvSource({"59999, MIRROR, 59", "60000, MIRROR_BEHIND, 60"})
    void theLagOfAMirrorHasTheRecordsOfAllLeadersAndTheLongestTime(long lagMs, Kind kind, int seconds) {
        facts.says(1, Sign.ofBroker(Sign.Type.MIRROR_LAG, lagMs, "old 300"))
                .says(2, Sign.ofBroker(Sign.Type.MIRROR_LAG, 1_000, "old 40"));

        assertThat(facts.kinds()).containsExactly(kind);
        assertThat(facts.findings().getFirst().sentence())
                .isEqualTo("The mirror of old is 340 records and " + seconds + " s behind");
    }

    @ParameterizedTest
    @EnumSource(
            value = Sign.Type.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {
                "ANSWERS_LATE",
                "DISK_FILLS",
                "LETTERS_WAIT",
                "MIRROR_LAG",
                "READER_THROTTLED",
                "READS_CROSS_ZONES",
                "WORK",
                "WORK_PACED"
            })
    void eachSignHasACauseAndARemedy(Sign.Type type) {
        facts.second(
                ROOMY,
                new Sign(
                        type, Optional.of(new TopicPartition("t", 0)), type == Sign.Type.DISK_HANGS ? 2 : 1, "detail"));

        assertThat(facts.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.subject().node()).isEqualTo(2);
            assertThat(finding.cause()).isNotEmpty();
            assertThat(finding.remedy()).isNotEmpty();
        });
    }

    @Test
    void riskySettingsAreNamedWithTheirCommands() {
        facts.topic("alone", List.of(1), List.of(1), 1).topic("lax", ALL, ALL, 1);
        facts.topics.add(new Topic("rash", false, true, List.of()));

        assertThat(facts.kinds()).containsExactly(Kind.SINGLE_REPLICA, Kind.UNCLEAN_ELECTIONS, Kind.MIN_INSYNC_LOW);
        assertThat(facts.command(Kind.SINGLE_REPLICA))
                .isEqualTo("ottla balance --replicas 3 --apply --topic=alone --at");
    }

    @Test
    void aMinimumThatWouldStopWritesIsLoweredBeforeReplicasAreAdded() {
        facts.topic("alone", List.of(1), List.of(1), 2);

        assertThat(facts.command(Kind.SINGLE_REPLICA)).contains("--topic=alone --add-config min.insync.replicas=1");
    }

    @ParameterizedTest
    @CsvSource({
        "classic, false, 1, true, GROUP_BEHIND, groups --describe --group=g",
        "Share, true, 1000, true, GROUP_BEHIND, kafka-share-groups --delete --group=g",
        "classic, true, 1000, true, GROUP_BEHIND, groups --delete --group=g --force",
        "consumer, true, 999, true, GROUP_LEFT_OVER, groups --delete --group=g --force"
    })
    void aGroupGetsTheToolOfItsType(String type, boolean isEmpty, long lag, boolean isLate, Kind kind, String command) {
        facts.groups.add(new Group("g", type, isEmpty, lag, isLate));

        assertThat(facts.command(kind)).isEqualTo("ottla " + command + " --at");
    }

    @Test
    void anOldTransactionIsAbortedOnlyWhileItIsUndecided() {
        facts.transactions.add(new Transaction("old", 600_000, false));
        assertThat(facts.command(Kind.TRANSACTION_OPEN))
                .endsWith("--at forceTerminateTransaction --transactionalId=old");

        facts.transactions.add(new Transaction("older", 700_000, true));
        assertThat(facts.command(Kind.TRANSACTION_OPEN)).isEmpty();
    }
}
