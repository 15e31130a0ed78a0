package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.DeleteRecordsRequest;
import io.ottla.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.ottla.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.ottla.wire.message.DeleteRecordsResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Deletes the oldest records of partitions. */
public final class RecordDeletions {
    private RecordDeletions() {}

    /**
     * Each partition succeeds or fails by itself.
     *
     * @param leaders for the id of each broker, the partitions that it leads
     * @param offsets the first offset that stays, for each of these partitions
     */
    public static Map<TopicPartition, Reply<Void>> before(
            BrokerCalls brokers,
            Map<Integer, List<TopicPartition>> leaders,
            Map<TopicPartition, Long> offsets,
            int timeoutMs)
            throws IOException {
        Map<TopicPartition, Reply<Void>> replies = new TreeMap<>();
        for (Map.Entry<Integer, List<TopicPartition>> led : leaders.entrySet()) {
            var topics = Parts.byTopic(
                    led.getValue(),
                    name -> new DeleteRecordsPartition()
                            .partitionIndex(name.partition())
                            .offset(offsets.get(name)),
                    (topic, own) -> new DeleteRecordsTopic().name(topic).partitions(own));
            var request = new DeleteRecordsRequest().topics(topics).timeoutMs(timeoutMs);
            for (var topic : brokers.askOnce(led.getKey(), request, DeleteRecordsResponse.class)
                    .topics()) {
                for (var each : topic.partitions()) {
                    replies.put(
                            new TopicPartition(topic.name(), each.partitionIndex()), Reply.of(each.errorCode(), null));
                }
            }
        }
        return replies;
    }
}
