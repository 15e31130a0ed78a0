package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.follow.lane.FetchChecksum;
import io.ottla.broker.data.follow.lane.LeaderCalls;
import io.ottla.broker.data.follow.lane.RefusedResponses;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Fitness;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repair reads from offset 4 of another replica, over a network that may flip a bit. */
class RangeReadsTest implements PeerCalls {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Deque<FetchResponse> responses = new ArrayDeque<>();
    private final RefusedResponses refusals =
            new RefusedResponses(() -> 0, new MetricsRegistry().counter(MetricName.of("refused_total")));

    @Test
    void aLastBatchAfterAGapIsLeftForTheNextRead() {
        responses.add(batchesAt(4, 5, 22));

        assertThat(readOffsets()).containsExactly(4L, 5L);
    }

    @Test
    void anOnlyBatchAfterAGapCountsIfASecondResponseRepeatsIt() {
        responses.addAll(List.of(batchesAt(6), batchesAt(6)));

        assertThat(readOffsets()).containsExactly(6L);
    }

    @Test
    void anOnlyBatchWithAWrongOffsetIsNotDelivered() {
        responses.addAll(List.of(batchesAt(6), batchesAt(4)));

        assertThat(readOffsets()).isEmpty();
    }

    @Test
    void aResponseWithAWrongChecksumIsRefusedAndCounted() {
        FetchResponse response = batchesAt(4);
        FetchChecksum.addTo(response);
        response.responses().getFirst().partitions().getFirst().partitionIndex(1);
        responses.add(response);

        assertThat(readOffsets()).isEmpty();
        assertThat(refusals.recent()).containsExactly(new RefusedResponses.Series(2, 1, 0));
    }

    @ParameterizedTest
    @CsvSource({"NONE, true", "KAFKA_STORAGE_ERROR, false"})
    void aFollowerOnKafkaNeedsNoRecordToSucceedAnEmptyLeader(ErrorCode ofRead, boolean isFit) {
        responses.add(responseOf(new PartitionData().errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code())));
        responses.add(responseOf(new PartitionData().errorCode(ofRead.code())));
        List<Optional<Fitness>> told = new ArrayList<>();

        createReads().askFitness(broker.partition("topic", 0), 2, 0, 0, told::add);
        broker.settle();

        assertThat(told).containsExactly(isFit ? Optional.of(Fitness.FULLY_FIT) : Optional.empty());
    }

    private RangeReads createReads() {
        broker.createTopic("topic", 1);
        var calls = new LeaderCalls(this, id -> Optional.of(new PeerAddress("other", 1)), 1, () -> 5, 30_000, refusals);
        return new RangeReads(broker.service.partitions(), calls, 1_000);
    }

    private List<Long> readOffsets() {
        List<RangeReads.Answer> answers = new ArrayList<>();
        createReads().read(broker.partition("topic", 0), 2, 4, 1_000, answers::add);
        broker.settle();
        assertThat(answers).hasSize(1);
        return answers.getFirst() instanceof RangeReads.Sent sent
                ? sent.batches().stream().map(RecordBatch::baseOffset).toList()
                : List.of();
    }

    private static FetchResponse batchesAt(long... offsets) {
        ByteBuffer all = ByteBuffer.allocate(1_000);
        for (long offset : offsets) {
            all.put(((BufferRecords) ScriptedLeader.records(offset, 1, "value").records()).buffer());
        }
        return responseOf(new PartitionData().highWatermark(100).records(new BufferRecords(all.flip())));
    }

    private static FetchResponse responseOf(PartitionData data) {
        return new FetchResponse()
                .responses(List.of(new FetchResponse.FetchableTopicResponse().partitions(List.of(data))));
    }

    @Override
    @SuppressWarnings("unchecked")
    public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
        then.accept(new Outcome.Answered<>((R) responses.remove(), 17));
    }

    @Override
    public void lookAgain(PeerAddress node) {
        // No address changes here.
    }

    @Override
    public void close() {
        // There is nothing to close.
    }
}
