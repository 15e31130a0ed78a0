package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.api.log.ListOffsetsHandler;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A leader has the offsets 0, 1, 6 and 7, with 1000 times the offset as timestamp. It may lack 4 and 5. */
class MissingOffsetsTest {
    private static final String WAITS = "KAFKA_STORAGE_ERROR";
    private static final long MAX_TIMESTAMP = -3;

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1);
    private final PartitionLog log = topic.partition().log();

    enum Cause {
        SKIPPED_VALUES,
        REMOVED_TOMBSTONES,
        DOUBTED_GAP,
        DAMAGE
    }

    @BeforeEach
    void fill() {
        for (long offset : List.of(0L, 1L, 6L, 7L)) {
            append(record(offset));
        }
    }

    private static BatchBuilder record(long offset) {
        return record(offset, 1_000 * offset);
    }

    private static BatchBuilder record(long offset, long timestampMs) {
        return new BatchBuilder().baseOffset(offset).append(timestampMs, null, Records.bytes("v"));
    }

    private void append(BatchBuilder batch) {
        ShardWiring wiring = broker.service.partitions().wiringOf(log.partition());
        wiring.shard().send(turn -> {
            log.stage(batch.leaderEpoch(0).build(), AppendOrigin.REPLICATION, 0, turn.nowMs());
            wiring.burst().touch(topic.partition(), turn);
        });
        broker.settle();
    }

    private void lack(Cause cause, long fromOffset, long toOffset) {
        switch (cause) {
            case SKIPPED_VALUES -> log.health().noteRebuild(Optional.of(Rebuild.ofSkippedValues(fromOffset, toOffset)));
            case REMOVED_TOMBSTONES -> {
                log.compactor().marks().raiseRemoved(toOffset);
                log.health().noteRebuild(Optional.of(new Rebuild(1, toOffset, fromOffset, 0)));
            }
            case DOUBTED_GAP -> log.health().doubt(List.of(new OffsetRange(fromOffset, toOffset)));
            case DAMAGE -> {
                log.health().noteDamage(fromOffset, toOffset);
                log.coldReads().distrust();
            }
        }
    }

    private String read(long offset) {
        return textOf(topic.requests.read(ReplicatedTopic.NAME, 0, offset));
    }

    private static String textOf(FetchResponse.PartitionData data) {
        return data.errorCode() == 0
                ? String.join(" ", Records.values(data.records()))
                : ErrorCode.forCode(data.errorCode()).name();
    }

    private String search(long timestampMs) {
        var asked = new ListOffsetsRequest.ListOffsetsTopic()
                .name(ReplicatedTopic.NAME)
                .partitions(List.of(new ListOffsetsRequest.ListOffsetsPartition().timestamp(timestampMs)));
        var request = new ListOffsetsRequest().replicaId(-1).topics(List.of(asked));
        var found = broker.call(new ListOffsetsHandler(broker.service.partitions()), 11, request)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        return found.errorCode() == 0
                ? "offset " + found.offset()
                : ErrorCode.forCode(found.errorCode()).name();
    }

    @ParameterizedTest
    @EnumSource
    void aFetchEndsBeforeTheMissingRecords(Cause cause) {
        lack(cause, 4, 6);
        assertThat(List.of(read(0), read(2), read(4), read(6))).containsExactly("0:v 1:v", WAITS, WAITS, "6:v 7:v");
    }

    @ParameterizedTest
    @EnumSource
    void aSearchByTimeDoesNotSkipThem(Cause cause) {
        lack(cause, 4, 6);
        assertThat(List.of(search(1_000), search(4_000))).containsExactly("offset 1", WAITS);
    }

    @ParameterizedTest
    @EnumSource
    void theyMayHaveTheLargestTimestampOrALaterOne(Cause cause) {
        append(record(10, 500));
        lack(cause, 8, 10);
        assertThat(search(MAX_TIMESTAMP)).isEqualTo(WAITS);
        assertThat(search(8_000)).isEqualTo(cause == Cause.DAMAGE ? "offset -1" : WAITS);
    }

    /** Damage can last until an operator acts, who may want to move consumers past it. */
    @Test
    void aSearchPassesDamageThatAnOlderRecordFollows() {
        lack(Cause.DAMAGE, 4, 6);
        assertThat(List.of(search(7_000), search(MAX_TIMESTAMP))).containsOnly("offset 7");
    }

    @Test
    void aDoubtedGapMayHoldTheMarkerOfAnEarlierTransaction() {
        append(record(8).producer(7, (short) 0, 0).transactional());
        log.roll(broker.nowMs());
        TransactionMarker commit = new TransactionMarker(true, 0);
        append(new BatchBuilder()
                .baseOffset(12)
                .producer(7, (short) 0, -1)
                .transactional()
                .control()
                .append(0, commit.key(), commit.value()));
        lack(Cause.DOUBTED_GAP, 9, 12);

        FetchRequest request =
                Requests.fetchRequest(ReplicatedTopic.NAME, Requests.at(0, 8)).isolationLevel((byte) 1);
        assertThat(Requests.only(broker.call(topic.requests.fetch, Requests.FETCH, request))
                        .errorCode())
                .isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    }
}
