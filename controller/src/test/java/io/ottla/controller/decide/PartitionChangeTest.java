package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.election.Elected;
import io.ottla.controller.decide.election.Election;
import io.ottla.controller.decide.election.LeaderChoice;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.controller.PartitionChangeBuilder;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/**
 * Compares {@link PartitionChange} with Kafka on random partitions and changes. Both must lead to the same partition.
 * Kafka's list of eligible leaders keeps replicas that a reassignment has removed; the comparison ignores them.
 */
final class PartitionChangeTest {
    private static final int ROUNDS = 1000;
    private static final List<Integer> BROKERS = List.of(1, 2, 3, 4, 5, 6);

    @RepeatedTest(4)
    void changesAreDecidedAsByKafka(RepetitionInfo repetition) {
        long seed = repetition.getCurrentRepetition();
        Random random = new Random(seed);
        for (int round = 0; round < ROUNDS; round++) {
            Scenario scenario = Scenario.random(random);
            assertThat(after(scenario.partition(), scenario.ours()))
                    .as("seed %d, round %d: %s", seed, round, scenario)
                    .isEqualTo(after(scenario.partition(), scenario.reference()));
        }
    }

    @Test
    void aReassignmentGoesOnIfTheBestLogIsOnAReplicaThatItRemoves() {
        ReplicaList added = ReplicaList.of(3);
        var before = new PartitionRegistration(
                ReplicaList.from(List.of(3, 2)),
                List.of(Uuid.ZERO, Uuid.ZERO),
                added,
                ReplicaList.of(2),
                added,
                ReplicaList.EMPTY,
                ReplicaList.EMPTY,
                -1,
                LeaderRecoveryState.RECOVERED,
                7,
                9,
                List.of(),
                HandOver.NONE);
        var change = new PartitionChange(
                before,
                PartitionChange.Target.of(before),
                ReplicaList.EMPTY,
                LeaderChoice.byLogs(new Elected(2, Elected.Proof.NONE)),
                new PartitionChange.Rules(MetadataVersion.LATEST, false, 1, true));

        PartitionRegistration after = before.merge(change.record().orElseThrow());

        assertThat(after.leader()).isEqualTo(2);
        assertThat(after.replicas()).isEqualTo(before.replicas());
    }

    private static String after(PartitionRegistration before, Optional<PartitionChangeRecord> change) {
        PartitionRegistration after = change.map(before::merge).orElse(before);
        return String.format(
                "replicas %s +%s -%s in %s, isr %s elr %s last %s, leader %d %s epochs %d %d",
                after.replicas(),
                after.addingReplicas(),
                after.removingReplicas(),
                after.directories(),
                after.isr(),
                after.elr().filter(after.replicas()::contains),
                after.lastKnownElr(),
                after.leader(),
                after.leaderRecoveryState(),
                after.leaderEpoch(),
                after.partitionEpoch());
    }

    /**
     * A random partition, and the change to make to it.
     *
     * @param uncleanShutdown a replica whose broker did not stop cleanly; -1 for none
     * @param acceptable the replicas that may be elected
     * @param epochBump true for an old metadata.version. The leader epoch then rises when a replica leaves the ISR
     */
    private record Scenario(
            PartitionRegistration partition,
            ReplicaList isr,
            Reassignment replicas,
            boolean recovered,
            int uncleanShutdown,
            List<Integer> acceptable,
            boolean hasElr,
            int minIsr,
            Election election,
            boolean epochBump) {

        static Scenario random(Random random) {
            boolean epochBump = random.nextInt(4) == 0;
            PartitionRegistration partition = partition(random, epochBump ? 0 : 1);
            List<Integer> replicas = partition.replicas().toList();
            int uncleanShutdown = random.nextInt(3) == 0 ? replicas.get(random.nextInt(replicas.size())) : -1;
            ReplicaList isr = random.nextBoolean() ? partition.isr() : list(subset(random, replicas, 0));
            Reassignment present = Reassignment.of(partition);
            Reassignment target = present;
            if (!present.isInProgress() && random.nextBoolean()) {
                target = present.begin(list(subset(random, BROKERS, 1)));
            } else if (present.isInProgress() && random.nextInt(4) == 0) {
                target = present.cancelled();
                isr = isr.without(uncleanShutdown).filter(target.replicas()::contains);
                isr = isr.isEmpty() ? ReplicaList.of(target.replicas().get(0)) : isr;
                uncleanShutdown = -1;
            }
            return new Scenario(
                    partition,
                    isr.without(uncleanShutdown),
                    target,
                    random.nextInt(4) == 0,
                    uncleanShutdown,
                    subset(random, replicas, 0),
                    !epochBump && random.nextInt(4) != 0,
                    1 + random.nextInt(replicas.size()),
                    List.of(Election.values()).get(random.nextInt(3)),
                    epochBump);
        }

        /** @param directories 0 if the replicas have no ids of data folders, otherwise 1 */
        private static PartitionRegistration partition(Random random, int directories) {
            List<Integer> replicas = subset(random, BROKERS.subList(0, 5), 1);
            List<Integer> isr = subset(random, replicas, 0);
            List<Integer> outside = new ArrayList<>(replicas);
            outside.removeAll(isr);
            List<Integer> elr = subset(random, outside, 0);
            outside.removeAll(elr);
            List<Integer> adding = random.nextInt(3) == 0 ? subset(random, replicas, 0) : List.of();
            List<Integer> removing = new ArrayList<>(replicas);
            removing.removeAll(adding);
            removing = adding.size() == replicas.size() || random.nextInt(3) != 0
                    ? List.of()
                    : subset(random, removing, 0);
            return new PartitionRegistration(
                    list(replicas),
                    replicas.stream()
                            .map(id -> new Uuid(directories, directories * id))
                            .toList(),
                    list(isr),
                    list(removing),
                    list(adding.size() == replicas.size() ? List.of() : adding),
                    list(elr),
                    // Kafka records only one. Ottla may record several, and then has a rule of its own.
                    list(subset(random, outside, 0).stream().limit(1).toList()),
                    isr.isEmpty() || random.nextInt(4) == 0 ? -1 : isr.get(random.nextInt(isr.size())),
                    random.nextInt(4) == 0 ? LeaderRecoveryState.RECOVERING : LeaderRecoveryState.RECOVERED,
                    7,
                    9,
                    List.of(),
                    HandOver.NONE);
        }

        private static ReplicaList list(List<Integer> ids) {
            return ReplicaList.from(ids);
        }

        private static List<Integer> subset(Random random, List<Integer> from, int atLeast) {
            List<Integer> shuffled = new ArrayList<>(from);
            Collections.shuffle(shuffled, random);
            return shuffled.subList(0, atLeast + random.nextInt(from.size() + 1 - atLeast));
        }

        Optional<PartitionChangeRecord> ours() {
            PartitionChange.Target target = PartitionChange.Target.of(partition)
                    .with(isr)
                    .with(replicas)
                    .in(id -> new Uuid(1, id))
                    .with(recovered ? LeaderRecoveryState.RECOVERED : partition.leaderRecoveryState());
            short level = epochBump ? 11 : MetadataVersion.HIGHEST;
            return new PartitionChange(
                            partition,
                            target,
                            uncleanShutdown == -1 ? ReplicaList.EMPTY : ReplicaList.of(uncleanShutdown),
                            new LeaderChoice(
                                    election,
                                    acceptable::contains,
                                    new LeaderChoice.LastKnown(
                                            hasElr ? partition.lastKnownElr() : ReplicaList.EMPTY, false)),
                            new PartitionChange.Rules(new MetadataVersion(level), hasElr, minIsr, true))
                    .record();
        }

        Optional<PartitionChangeRecord> reference() {
            PartitionChangeBuilder builder = new PartitionChangeBuilder(
                    new org.apache.kafka.metadata.PartitionRegistration(referencePartition()),
                    new org.apache.kafka.common.Uuid(5, 5),
                    0,
                    acceptable::contains,
                    epochBump
                            ? org.apache.kafka.server.common.MetadataVersion.IBP_3_5_IV2
                            : org.apache.kafka.server.common.MetadataVersion.latestProduction(),
                    minIsr,
                    hasElr);
            builder.setTargetIsr(isr.toList())
                    .setTargetReplicas(replicas.replicas().toList())
                    .setTargetAdding(replicas.adding().toList())
                    .setTargetRemoving(replicas.removing().toList())
                    .setDefaultDirProvider(id -> new org.apache.kafka.common.Uuid(1, id))
                    .setElection(
                            switch (election) {
                                case CLEAN -> PartitionChangeBuilder.Election.ONLINE;
                                case PREFERRED -> PartitionChangeBuilder.Election.PREFERRED;
                                case UNCLEAN -> PartitionChangeBuilder.Election.UNCLEAN;
                            });
            if (recovered) {
                builder.setTargetLeaderRecoveryState(org.apache.kafka.metadata.LeaderRecoveryState.RECOVERED);
            }
            if (uncleanShutdown != -1) {
                builder.setUncleanShutdownReplicas(List.of(uncleanShutdown));
            }
            return builder.build()
                    .map(built -> (org.apache.kafka.common.metadata.PartitionChangeRecord) built.message())
                    .map(Scenario::converted);
        }

        private PartitionRecord referencePartition() {
            return new PartitionRecord()
                    .setReplicas(partition.replicas().toList())
                    .setDirectories(partition.directories().stream()
                            .map(id -> new org.apache.kafka.common.Uuid(
                                    id.mostSignificantBits(), id.leastSignificantBits()))
                            .toList())
                    .setIsr(partition.isr().toList())
                    .setRemovingReplicas(partition.removingReplicas().toList())
                    .setAddingReplicas(partition.addingReplicas().toList())
                    .setEligibleLeaderReplicas(partition.elr().toList())
                    .setLastKnownElr(partition.lastKnownElr().toList())
                    .setLeader(partition.leader())
                    .setLeaderRecoveryState(partition.leaderRecoveryState().code())
                    .setLeaderEpoch(partition.leaderEpoch())
                    .setPartitionEpoch(partition.partitionEpoch());
        }

        /** Converts Kafka's record. Kafka may write -1 as the last known leader. The result leaves this out. */
        private static PartitionChangeRecord converted(org.apache.kafka.common.metadata.PartitionChangeRecord record) {
            boolean isNoLeader = List.of(-1).equals(record.lastKnownElr());
            return new PartitionChangeRecord()
                    .isr(record.isr())
                    .leader(record.leader())
                    .replicas(record.replicas())
                    .removingReplicas(record.removingReplicas())
                    .addingReplicas(record.addingReplicas())
                    .leaderRecoveryState(record.leaderRecoveryState())
                    .directories(
                            record.directories() == null
                                    ? null
                                    : record.directories().stream()
                                            .map(id ->
                                                    new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()))
                                            .toList())
                    .eligibleLeaderReplicas(record.eligibleLeaderReplicas())
                    .lastKnownElr(isNoLeader ? null : record.lastKnownElr());
        }
    }
}
