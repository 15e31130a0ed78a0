package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListOffsetsResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A search by time must not pass records that a repair or a later read may bring back. Node 1 leads alone. */
@Tag("full")
class SearchInDamagedLogTest {
    private static final long MAX_TIMESTAMP = -3;
    private static final long SECOND_SEGMENT = 3;

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;
    private long secondSegmentMs;
    private long lastSegmentMs;

    @AfterEach
    void close() {
        partition.close();
    }

    /** No repair can end, since the only other replica is down. */
    private void damageSecondSegment(Runnable damage) {
        partition.create(List.of(1, 2));
        partition.configure("min.insync.replicas", "1");
        partition.fill(3);
        secondSegmentMs = partition.nowMs();
        partition.fill(6);
        lastSegmentMs = partition.nowMs();
        partition.fill(1);
        leadAloneAfter(damage);
    }

    private void leadAloneAfter(Runnable damage) {
        cluster.host(2).kill();
        partition.await("node 1 is alone in sync", () -> partition.state().isr().size() == 1);
        cluster.log().expectFindings();
        partition.restart(1, damage);
        partition.await(
                "node 1 leads",
                () -> partition.node(1).partition(partition.id()).leadership().leads());
    }

    private ListOffsetsResponse.ListOffsetsPartitionResponse search(long timestampMs) {
        var request = PartitionReads.request(
                List.of(new TopicPartition(KeyedWriter.TOPIC, 0)), PartitionReads.ANY_EPOCH, timestampMs);
        List<ListOffsetsResponse> answers = new ArrayList<>();
        partition.node(1).<ListOffsetsResponse>handle(ApiKey.LIST_OFFSETS, 11, request, answers::add);
        partition.await("the search is answered", () -> !answers.isEmpty());
        return answers.getFirst().topics().getFirst().partitions().getFirst();
    }

    @Test
    void aSearchWaitsForTheRepairOfALostSegment() {
        damageSecondSegment(() -> partition.lose(1, 1));

        assertThat(search(secondSegmentMs).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
        assertThat(search(0).offset()).isZero();
        assertThat(search(lastSegmentMs).offset()).isEqualTo(9);

        partition.start(2);
        partition.await("node 1 answers", () -> search(secondSegmentMs).offset() == SECOND_SEGMENT);
    }

    @Test
    void aSearchWaitsIfCompactionHasRemovedTheRecordAfterTheLostSegment() {
        partition.create(List.of(1, 2));
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.configure("min.insync.replicas", "1");
        partition.fill(3);
        secondSegmentMs = partition.nowMs();
        partition.fill(3);
        partition.append(partition.batch("replaced"));
        partition.fill(2);
        lastSegmentMs = partition.nowMs();
        partition.append(partition.batch("replaced"));
        partition.await("the old value is gone", () -> {
            partition.fill(3);
            cluster.run(500);
            return !partition.offsets(1).contains(6L);
        });
        leadAloneAfter(() -> partition.lose(1, 1));

        assertThat(search(secondSegmentMs).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
        assertThat(search(lastSegmentMs).offset()).isEqualTo(9);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSearchFailsWhereBadSectorsHideTheTimestamps(boolean wantsNewest) {
        damageSecondSegment(() -> {
            Path segment = partition.segments(1).get(1);
            long batchBytes = partition.files(1).content(segment).remaining() / 3;
            List.of(0, 1, 2).forEach(batch -> partition.files(1).breakSector(segment, batch * batchBytes));
            partition.files(1).breakSector(Path.of(segment.toString().replace(".log", ".timeindex")), 0);
        });

        assertThat(search(wantsNewest ? MAX_TIMESTAMP : secondSegmentMs).errorCode())
                .isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    }
}
