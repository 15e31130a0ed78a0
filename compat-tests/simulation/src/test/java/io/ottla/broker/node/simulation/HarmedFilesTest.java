package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Segments are harmed under a running leader, or on all replicas at once. */
@Tag("full")
class HarmedFilesTest {
    private static final int PATIENCE_MS = 120_000;

    private SimulatedCluster cluster;
    private CommittedRecords records;
    /** The nodes in random order. */
    private List<SimulatedHost> hosts;

    private void inClusters(Seeds seeds, Runnable test) {
        seeds.forEach(seed -> {
            RandomGenerator random = new SplittableRandom(seed);
            try (SimulatedCluster founded = new SimulatedCluster(new ClusterPlan(Pace.USUAL, 3, 2, Set.of()), random)) {
                cluster = founded;
                cluster.found();
                records = cluster.checks().all().getFirst();
                hosts = new ArrayList<>(cluster.hosts());
                Collections.shuffle(hosts, random);
                cluster.runUntil("there are some segments", PATIENCE_MS, () -> hasSegments(hosts.getFirst()));
                cluster.clients().stopWriting();
                cluster.run(500);
                cluster.log().expectFindings();
                hosts.forEach(records::spoil);
                test.run();
                records.copies.check();
            }
        });
    }

    private boolean hasSegments(SimulatedHost host) {
        return segments(host).size() > 4
                && host.files().batches(segments(host).getLast()).size() > 3;
    }

    private List<Path> segments(SimulatedHost host) {
        return host.files().segmentsIn(cluster.plan().logDirs().getFirst().resolve(records.id.folderName()));
    }

    private List<PartitionLog> logs() {
        return cluster.running().stream()
                .filter(SimulatedProcess::isServing)
                .map(node -> node.partition(records.id).log())
                .toList();
    }

    private void awaitAllRecordsEverywhere() {
        long end = records.end();
        cluster.clients().readAgain(records);
        cluster.runUntil(
                "a consumer has all records", 30_000, () -> cluster.clients().hasReadTo(records.id, end));
        cluster.runUntil(
                "all logs are whole",
                PATIENCE_MS,
                () -> hosts.stream().allMatch(host -> records.intactTo(host) >= end));
    }

    @Test
    @Seeded(5)
    void killedReplicasFillEachOthersGapsInUnflushedRecords(Seeds seeds) {
        inClusters(seeds, () -> {
            hosts.forEach(SimulatedHost::kill);
            for (SimulatedHost host : hosts) {
                Path newest = segments(host).getLast();
                RecordBatch batch = host.files().batches(newest).get(hosts.indexOf(host));
                host.files().flipBit(newest, Byte.SIZE * (batch.position() + RecordBatch.HEADER_SIZE + 9L));
            }
            hosts.forEach(SimulatedHost::start);

            awaitAllRecordsEverywhere();
        });
    }

    @Test
    @Seeded(1)
    void theLogBeginsWithTheOldestSegmentThatAnyReplicaStillHas(Seeds seeds) {
        inClusters(seeds, () -> {
            SimulatedHost best = hosts.getFirst();
            long start = best.files().batches(segments(best).get(1)).getFirst().baseOffset();
            long end = records.end();
            hosts.forEach(SimulatedHost::kill);
            cluster.excuses().allow(Excuse.LAST_COPY_DAMAGED);
            cluster.clients().forget(records.id);
            for (SimulatedHost host : hosts) {
                records.spoil(host);
                List<Path> oldest = segments(host).subList(0, host == best ? 1 : 2);
                cluster.checks().harm(host, "the loss of " + oldest, () -> oldest.forEach(host.files()::delete));
            }
            hosts.forEach(SimulatedHost::start);

            cluster.runUntil(
                    "all logs are sound",
                    PATIENCE_MS,
                    () -> logs().stream()
                                    .filter(log -> !log.health().isDamaged() && log.logEndOffset() == end)
                                    .count()
                            == hosts.size());
            assertThat(logs()).allMatch(log -> log.logStartOffset() == start);
        });
    }

    @Test
    @Seeded(1)
    void aConsumerGetsPastOldestSegmentsThatAreDeletedUnderAllReplicas(Seeds seeds) {
        inClusters(seeds, () -> {
            hosts.forEach(SimulatedHost::kill);
            hosts.forEach(SimulatedHost::start);
            cluster.run(5_000);
            cluster.excuses().allow(Excuse.LAST_COPY_DAMAGED);
            for (SimulatedHost host : hosts) {
                List<Path> oldest = segments(host).subList(0, 2);
                records.spoil(host);
                cluster.checks().harm(host, "the loss of " + oldest, () -> oldest.forEach(host.files()::delete));
            }
            cluster.clients().readAgain(records);

            cluster.runUntil(
                    "the log begins later", 20_000, () -> logs().stream().anyMatch(log -> log.logStartOffset() > 0));
            cluster.clients().forget(records.id);
            cluster.run(5_000);
            assertThat(logs())
                    .hasSameSizeAs(hosts)
                    .noneMatch(log -> log.health().isDamaged());
        });
    }

    /** The leader has started since it wrote the segment, so it has none of its files open. */
    private void underRunningLeader(Seeds seeds, BiConsumer<StoredFiles, Path> harm) {
        inClusters(seeds, () -> {
            SimulatedHost leader = hosts.getFirst();
            leader.kill();
            leader.start();
            cluster.run(3_000);
            cluster.runUntil("the node leads", PATIENCE_MS, () -> {
                cluster.operator().prefer(records.id, leader.id);
                return cluster.metadata().of(records.id).leader() == leader.id;
            });
            cluster.run(1_000);
            harm.accept(leader.files(), cluster.anyOf(segments(leader)));

            awaitAllRecordsEverywhere();
            assertThat(cluster.running()).hasSameSizeAs(hosts);
        });
    }

    @Test
    @Seeded(1)
    void aSegmentThatIsDeletedUnderTheLeaderIsCopiedBack(Seeds seeds) {
        underRunningLeader(seeds, StoredFiles::delete);
    }

    @Test
    @Seeded(1)
    void aSegmentThatIsCutUnderTheLeaderIsCopiedBack(Seeds seeds) {
        underRunningLeader(seeds, (files, segment) -> {
            int left = cluster.anyOf(files.batches(segment)).position() + cluster.anyOf(List.of(0, 30, 65));
            files.write(segment, Arrays.copyOf(files.copyOf(segment), left));
        });
    }
}
