package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One topic fills the disks of all its replicas. Whatever frees them has to work on full disks. */
@Tag("full")
@Guarantee("full-disks")
class FullDisksTest {
    private static final int ROOM_BYTES = 700_000;
    private static final int VALUE_BYTES = 10_000;
    private static final String ONE_SEGMENT = "100000000";

    private final ScriptedPartition partition = new ScriptedPartition(
            1,
            node ->
                    "rsm.config.storage.s3.bucket.name=simulated\nremote.log.manager.task.interval.ms=500\nlog.segment.delete.delay.ms=3600000\n");
    private final SimulatedCluster cluster = partition.cluster;
    private int sent;

    @AfterEach
    void end() {
        partition.close();
    }

    @ParameterizedTest
    @CsvSource({"3, 50000, 0", "3, 100000000, 30000", "3, 100000000, -30000", "1, 100000000, 0"})
    void compactionFreesThem(int replicas, String segmentBytes, int moreRoomForEach) {
        partition.create(ScriptedPartition.ALL.subList(0, replicas));
        fill(segmentBytes, moreRoomForEach);
        partition.configure("cleanup.policy", "compact");

        awaitWrites(ROOM_BYTES / VALUE_BYTES);
        partition
                .state()
                .replicas()
                .toList()
                .forEach(node -> assertThat(partition.keys(node)).hasSize(5));
    }

    /** The reserve is smaller than a segment, and the repair needs a whole one. */
    @Test
    void compactionFreesThemForTheRepairOfItsLog() {
        fill("280000", 0);
        partition.flip(3, 0);
        partition.awaitDamage(3);
        cluster.run(5_000);
        assertThat(partition.log(3).health().isDamaged()).isTrue();

        partition.configure("cleanup.policy", "compact");

        partition.awaitSound();
        awaitWrites(15);
        assertThat(partition.keys(3)).hasSize(5);
    }

    /** The leader's only segment ends with records that no follower has room for. */
    @Test
    void retentionFreesThem() {
        fill(ONE_SEGMENT, -30_000);
        partition.configure("retention.ms", "1000");

        awaitWrites(15);
    }

    @Test
    void aDeletionOfRecordsFreesThem() {
        fill(ONE_SEGMENT, -30_000);
        partition.onLeader(log -> log.advanceLogStartOffset(log.highWatermark()));

        awaitWrites(15);
    }

    @Test
    void uploadsFreeThem() {
        fill("50000", -30_000);
        partition.configure("local.retention.bytes", "1");
        partition.configure("remote.storage.enable", "true");

        awaitWrites(15);
    }

    @ParameterizedTest
    @ValueSource(ints = 0)
    void thereIsAlwaysALeaderAndWritesResumeWhenTheFollowersGetRoom(int moreRoomForEach) {
        fill(ONE_SEGMENT, moreRoomForEach);

        for (int second = 0; second < 60; second++) {
            write();
            cluster.run(1_000);
            assertThat(partition.state().hasLeader()).isTrue();
        }

        assertThat(Records.batches(partition.read(partition.state().leader(), 0).records()))
                .isNotEmpty();
        int leader = partition.state().leader();
        cluster.hosts().stream().filter(host -> host.id != leader).forEach(SimulatedHost::heal);
        cluster.runUntil("a write", 30_000, this::write);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {30_000, -30_000})
    void thereIsAlsoALeaderIfTheDisksFillOneAfterAnother(int moreRoomForEach) {
        thereIsAlwaysALeaderAndWritesResumeWhenTheFollowersGetRoom(moreRoomForEach);
    }

    /** @param moreRoomForEach what each node has more than the one before it */
    private void fill(String segmentBytes, int moreRoomForEach) {
        partition.configure("internal.segment.bytes", segmentBytes);
        cluster.hosts().forEach(host -> host.disk().leaveRoomFor(ROOM_BYTES + (long) host.id * moreRoomForEach));
        cluster.run(1_000);
        for (int refusals = 0; refusals < 3; ) {
            refusals = write() ? 0 : refusals + 1;
            cluster.run(refusals * 2_000L);
        }
        assertThat(sent).isGreaterThan(20);
    }

    private void awaitWrites(int count) {
        for (int i = 0; i < count; i++) {
            cluster.runUntil("write " + i, 180_000, this::write);
        }
    }

    private boolean write() {
        BatchBuilder batch =
                new BatchBuilder().append(partition.nowMs(), Records.bytes("key " + sent++ % 5), new byte[VALUE_BYTES]);
        List<ProduceResponse> answers = new ArrayList<>();
        partition
                .node(partition.state().leader())
                .<ProduceResponse>handle(
                        ApiKey.PRODUCE,
                        Requests.PRODUCE,
                        Requests.produceRequest(-1, KeyedWriter.TOPIC, 0, Records.records(batch))
                                .timeoutMs(500),
                        answers::add);
        partition.await("an answer", () -> !answers.isEmpty());
        return answers.getFirst()
                        .responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .errorCode()
                == 0;
    }
}
