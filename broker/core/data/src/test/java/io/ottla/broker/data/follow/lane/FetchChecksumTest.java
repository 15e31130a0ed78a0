package io.ottla.broker.data.follow.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.CompactionNews;
import io.ottla.storage.log.CompactionMarks;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flips each bit of an encoded message, and looks at the messages that still pass the check. */
class FetchChecksumTest {
    private static final Uuid TOPIC_ID = new Uuid(11, 12);

    @ParameterizedTest
    @ValueSource(ints = {15, FetchRequest.HIGHEST_VERSION})
    void noFlippedBitChangesAFollowersPositionUnnoticed(int version) {
        var position = new FetchRequest.FetchPartition()
                .partition(1)
                .currentLeaderEpoch(5)
                .fetchOffset(70)
                .lastFetchedEpoch(4)
                .logStartOffset(9);
        FetchRequest request = new FetchRequest()
                .replicaState(new FetchRequest.ReplicaState().replicaId(2).replicaEpoch(8))
                .topics(List.of(new FetchRequest.FetchTopic().topicId(TOPIC_ID).partitions(List.of(position))));
        FetchChecksum.addTo(request);

        assertThat(withEachBitFlipped(request, version, FetchRequest::read))
                .filteredOn(flipped -> FetchChecksum.isIn(flipped) && !FetchChecksum.isWrong(flipped))
                .isNotEmpty()
                .allSatisfy(flipped -> {
                    assertThat(flipped.topics()).isEqualTo(request.topics());
                    assertThat(flipped.replicaState()).isEqualTo(request.replicaState());
                });
    }

    @ParameterizedTest
    @ValueSource(ints = {15, FetchRequest.HIGHEST_VERSION})
    void noFlippedBitChangesALeadersOffsetsUnnoticed(int version) {
        var data = new FetchResponse.PartitionData()
                .partitionIndex(1)
                .highWatermark(70)
                .logStartOffset(9)
                .divergingEpoch(new FetchResponse.EpochEndOffset().epoch(4).endOffset(60))
                .records(BufferRecords.EMPTY)
                .unknownTaggedFields(List.of(new CompactionNews(new CompactionMarks(20, 30), 40).toField()));
        FetchResponse response = new FetchResponse()
                .responses(List.of(new FetchResponse.FetchableTopicResponse()
                        .topicId(TOPIC_ID)
                        .partitions(List.of(data))));
        FetchChecksum.addTo(response);

        assertThat(withEachBitFlipped(response, version, FetchResponse::read))
                .filteredOn(flipped -> !FetchChecksum.isWrong(flipped))
                .isNotEmpty()
                .extracting(FetchChecksumTest::offsetsIn)
                .containsOnly(offsetsIn(response));
    }

    private static String offsetsIn(FetchResponse response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(data -> List.of(
                                topic.topicId(),
                                data.partitionIndex(),
                                data.errorCode(),
                                data.highWatermark(),
                                data.logStartOffset(),
                                data.divergingEpoch(),
                                CompactionNews.in(data))))
                .toList()
                .toString();
    }

    /** Leaves out the messages that cannot be decoded, or not to their last byte. */
    private static <M extends ApiMessage> List<M> withEachBitFlipped(
            M message, int version, BiFunction<WireReader, Integer, M> reader) {
        byte[] intact = new byte[message.size(version)];
        message.write(new WireWriter(ByteBuffer.wrap(intact)), version);
        List<M> messages = new ArrayList<>();
        for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
            byte[] bytes = intact.clone();
            bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            WireReader in = new WireReader(ByteBuffer.wrap(bytes));
            try {
                M flipped = reader.apply(in, version);
                if (in.remaining() == 0) {
                    messages.add(flipped);
                }
            } catch (MalformedMessage malformed) {
                // The receiver closes the connection.
            }
        }
        return messages;
    }
}
