package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One Fetch for several tasks, without a session. It also reads open transactions, and records that are not yet due. */
record SharedFetch(List<LogTask> tasks) {
    /** The successful answer for one task. */
    record Part(LogTask task, FetchResponse.PartitionData data) {
        ByteBuffer records() {
            return (data.records() instanceof BufferRecords records ? records : BufferRecords.EMPTY).buffer();
        }

        /** False if the answer was full before the end of the partition's first batch. */
        boolean hasWholeBatch() {
            ByteBuffer bytes = records();
            return bytes.remaining() >= RecordBatch.LENGTH_PREFIX_SIZE
                    && RecordBatch.at(bytes, bytes.position()).sizeInBytes() <= bytes.remaining();
        }
    }

    /** The first partition may fill the answer, which makes its extents long. */
    FetchRequest request(int bytesMax, int waitMs) {
        Map<String, FetchRequest.FetchTopic> topics = new LinkedHashMap<>();
        for (LogTask task : tasks) {
            var partition = new FetchRequest.FetchPartition()
                    .partition(task.name.partition())
                    .currentLeaderEpoch(task.leader().epoch())
                    .fetchOffset(task.fetchOffset())
                    .partitionMaxBytes(bytesMax);
            topics.computeIfAbsent(
                            task.name.topic(),
                            name -> new FetchRequest.FetchTopic()
                                    .topic(name)
                                    .topicId(task.topic.id())
                                    .partitions(new ArrayList<>()))
                    .partitions()
                    .add(partition);
        }
        return new FetchRequest()
                .minBytes(1)
                .maxBytes(bytesMax)
                .maxWaitMs(waitMs)
                .sessionEpoch(-1)
                .unknownTaggedFields(WaitingRecords.ofFetch(tasks.stream()
                        .map(task -> task.topic)
                        .filter(TopicFacts::isDelayed)
                        .map(TopicFacts::id)
                        .distinct()
                        .toList()))
                .topics(List.copyOf(topics.values()));
    }

    /** Tells the tasks of their errors, and returns the other answers. A throttled client gets none. */
    List<Part> partsOf(FetchResponse answer) {
        Map<Uuid, String> names = new HashMap<>();
        tasks.forEach(task -> names.put(task.topic.id(), task.name.topic()));
        Map<TopicPartition, FetchResponse.PartitionData> byName = new HashMap<>();
        for (var topic : answer.responses()) {
            String name = topic.topicId().isZero() ? topic.topic() : names.getOrDefault(topic.topicId(), "");
            topic.partitions().forEach(each -> byName.put(new TopicPartition(name, each.partitionIndex()), each));
        }
        List<Part> parts = new ArrayList<>();
        for (LogTask task : tasks) {
            FetchResponse.PartitionData data = byName.get(task.name);
            ErrorCode error = ErrorCode.forCode(data == null ? answer.errorCode() : data.errorCode());
            if (error != ErrorCode.NONE) {
                task.refused(error);
            } else if (data != null) {
                parts.add(new Part(task, data));
            }
        }
        return parts;
    }
}
