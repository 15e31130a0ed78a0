package io.ottla.broker.data.follow;

import io.ottla.broker.api.Records;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.FetchableTopicResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A leader for tests of followers. The test answers each fetch by {@link #answer}, {@link #refuse} or
 * {@link #disconnect}. If the follower asks where the leader's log begins and ends, the answers are {@link #earliest}
 * and {@link #latest}. Used on the test's thread, which also runs the shard.
 */
final class ScriptedLeader implements Leaders {
    /** The fetches that the test has not answered yet. */
    final Deque<FetchRequest> fetches = new ArrayDeque<>();

    /** A line for each request, as the transcripts show it. */
    final List<String> requests = new ArrayList<>();

    /** The number of calls of {@link #endWait}. */
    int hurried;

    /** The number of calls of {@link #lookAgain}. */
    int doubted;

    /** The id of the fetch session that the leader offers; 0 for none. */
    int sessionId;

    /** Gets the fetches of replicas that catch up. */
    ScriptedLeader catchUp = this;

    long earliest;
    long latest;

    /** Offsets that replace the true ones in the next responses to ListOffsets. */
    final Deque<Long> nextOffsets = new ArrayDeque<>();

    private final int id;
    private final Shard shard;
    private final Deque<Receiver<FetchResponse>> waiting = new ArrayDeque<>();

    ScriptedLeader(int id, Shard shard) {
        this.id = id;
        this.shard = shard;
    }

    @Override
    public Leaders forCatchUp() {
        return catchUp;
    }

    @Override
    public void fetch(int leader, FetchRequest request, Receiver<FetchResponse> then) {
        if (leader == id) {
            fetches.add(request);
            waiting.add(then);
            request.topics().forEach(topic -> topic.partitions().forEach(asked -> requests.add(describe(asked))));
        }
    }

    private static String describe(FetchRequest.FetchPartition asked) {
        return "Fetch offset=%d lastEpoch=%d leaderEpoch=%d"
                .formatted(asked.fetchOffset(), asked.lastFetchedEpoch(), asked.currentLeaderEpoch());
    }

    @Override
    public void endWait(int leader) {
        hurried++;
    }

    @Override
    public void offset(int leader, TopicPartition partition, int leaderEpoch, End end, Receiver<Long> then) {
        long offset = listOffset(end);
        shard.send(turn -> then.accept(new Outcome.Answered<>(offset, 0), turn));
    }

    @Override
    public void logStarts(
            int leader, Map<TopicPartition, Integer> leaderEpochs, Receiver<Map<TopicPartition, Long>> then) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        leaderEpochs.keySet().forEach(partition -> starts.put(partition, listOffset(End.EARLIEST)));
        shard.send(turn -> then.accept(new Outcome.Answered<>(starts, 0), turn));
    }

    private long listOffset(End end) {
        long trueOffset = end == End.EARLIEST ? earliest : latest;
        long offset = nextOffsets.isEmpty() ? trueOffset : nextOffsets.remove();
        requests.add("ListOffsets " + end + " -> " + offset);
        return offset;
    }

    @Override
    public void refused(int leader, String why) {
        requests.add("counts a refused response for `ottla status`");
    }

    @Override
    public void endOfEpoch(int leader, TopicPartition partition, int leaderEpoch, int epoch, Receiver<Long> then) {
        long offset = latest;
        requests.add("OffsetForLeaderEpoch epoch=" + epoch + " -> " + offset);
        shard.send(turn -> then.accept(new Outcome.Answered<>(offset, 0), turn));
    }

    /** The only partition in the oldest of {@link #fetches}. */
    FetchRequest.FetchPartition asked() {
        return fetches.getFirst().topics().getFirst().partitions().getFirst();
    }

    /** Answers the oldest request, for its only partition. */
    void answer(PartitionData data) {
        answer(fetches.getFirst().topics().getFirst().topicId(), data);
    }

    /** Answers the oldest request, for the first partition of a topic. */
    void answer(Uuid topicId, PartitionData data) {
        var topic = new FetchableTopicResponse().topicId(topicId).partitions(Collections.singletonList(data));
        tell(new Outcome.Answered<>(new FetchResponse().sessionId(sessionId).responses(List.of(topic)), 17));
    }

    /** Refuses the oldest request with an error that concerns all partitions. */
    void refuse(ErrorCode error) {
        tell(new Outcome.Answered<>(new FetchResponse().errorCode(error.code()), 17));
    }

    void disconnect() {
        tell(new Outcome.Disconnected<>("the connection was closed"));
    }

    private void tell(Outcome<FetchResponse> outcome) {
        fetches.remove();
        Receiver<FetchResponse> then = waiting.remove();
        shard.send(turn -> then.accept(outcome, turn));
    }

    /** An answer with one batch for each value. The first batch begins at {@code offset}. */
    static PartitionData records(long offset, int epoch, String... values) {
        ByteBuffer all = ByteBuffer.allocate(values.length << 10);
        for (String value : values) {
            int position = all.position();
            all.put(Records.batch(1_000, value).buffer().duplicate());
            RecordBatch batch = RecordBatch.at(all, position);
            batch.stampBaseOffset(offset++);
            batch.stampLeaderEpoch(epoch);
        }
        return new PartitionData().records(new BufferRecords(all.flip()));
    }

    /** An answer with the marker of a committed transaction. */
    static PartitionData marker(long offset, int epoch) {
        TransactionMarker marker = new TransactionMarker(true, 0);
        BatchBuilder batch = new BatchBuilder()
                .producer(7, (short) 0, -1)
                .transactional()
                .control()
                .append(1_000, marker.key(), marker.value());
        return batch(offset, epoch, batch.build());
    }

    /** An answer with all values in one batch. */
    static PartitionData batch(long offset, int epoch, String... values) {
        return batch(offset, epoch, Records.batch(1_000, values).buffer().duplicate());
    }

    private static PartitionData batch(long offset, int epoch, ByteBuffer content) {
        ByteBuffer bytes = ByteBuffer.allocate(1 << 10).put(content);
        RecordBatch batch = RecordBatch.at(bytes, 0);
        batch.stampBaseOffset(offset);
        batch.stampLeaderEpoch(epoch);
        return new PartitionData().records(new BufferRecords(bytes.flip()));
    }

    @Override
    public void lookAgain(int leader) {
        doubted++;
    }
}
