package io.ottla.compat.share;

import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A topic of three partitions, and a share group of the same name that starts at the earliest record. */
final class WorkQueue implements AutoCloseable {
    static final Duration SOON = Duration.ofSeconds(60);
    static final Duration POLL = Duration.ofMillis(50);
    private static final int PARTITIONS = 3;
    private static final AtomicInteger COUNTER = new AtomicInteger();

    final String name = "queue-" + COUNTER.incrementAndGet();
    final Uuid topicId;

    private final QueueBroker broker;
    private final ShareConnection connection;
    private final List<Runnable> closings = new ArrayList<>();
    private boolean hasState;

    WorkQueue(QueueBroker broker) {
        this.broker = broker;
        this.connection = new ShareConnection(broker.target());
        this.topicId = Clients.get(broker.admin()
                .createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 1)))
                .topicId(name));
        set("share.auto.offset.reset", "earliest");
    }

    /** Changes a setting of the group, and waits until the broker knows it. */
    void set(String key, String value) {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, name);
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        Clients.get(broker.admin()
                .incrementalAlterConfigs(Map.of(group, List.of(change)))
                .all());
        Await.until(
                SOON,
                () -> key + "=" + value,
                () -> value.equals(Clients.get(
                                broker.admin().describeConfigs(List.of(group)).all())
                        .get(group)
                        .get(key)
                        .value()));
    }

    /** Appends a batch of each size to partition 0. */
    void append(int... batchSizes) {
        for (int records : batchSizes) {
            appendTo(0, records, System.currentTimeMillis());
        }
    }

    /** Appends one batch. Each record has 100 bytes. */
    void appendTo(int partition, int records, long timestampMs) {
        SimpleRecord[] batch = new SimpleRecord[records];
        Arrays.fill(batch, new SimpleRecord(timestampMs, new byte[100]));
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(20_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(name)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(MemoryRecords.withRecords(Compression.NONE, batch)))));
        Await.until(
                SOON,
                () -> name + " to take records",
                () -> connection.ask(9, request).errorCounts().containsKey(Errors.NONE));
    }

    void deleteBefore(long offset) {
        Clients.get(broker.admin()
                .deleteRecords(Map.of(new TopicPartition(name, 0), RecordsToDelete.beforeOffset(offset)))
                .all());
    }

    /** A worker without a session. */
    RawWorker worker() {
        if (!hasState) {
            joinAndLeave();
            hasState = true;
        }
        RawWorker worker = new RawWorker(new ShareConnection(broker.target()), name, topicId);
        closings.add(worker::disconnect);
        return worker;
    }

    /** Makes the broker create the group's state. Fetching needs the state, but no membership. */
    private void joinAndLeave() {
        ShareGroupHeartbeatRequestData join = new ShareGroupHeartbeatRequestData()
                .setGroupId(name)
                .setMemberId("founder")
                .setSubscribedTopicNames(List.of(name));
        connection.ask(4, new FindCoordinatorRequestData().setCoordinatorKeys(List.of(name)));
        Await.until(SOON, () -> "an assignment in " + name, () -> {
            var answer =
                    (ShareGroupHeartbeatResponseData) connection.ask(1, join).data();
            return answer.assignment() != null
                    && !answer.assignment().topicPartitions().isEmpty();
        });
        connection.ask(1, join.setMemberEpoch(-1));
    }

    /** A subscribed Java client. */
    ShareConsumer<String, String> consumer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(
                Map.of("bootstrap.servers", broker.target().bootstrap(), "group.id", name, "fetch.max.wait.ms", 50));
        all.putAll(settings);
        ShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(all, new StringDeserializer(), new StringDeserializer());
        closings.add(consumer::close);
        consumer.subscribe(List.of(name));
        return consumer;
    }

    /** The records of the first poll that brings any. */
    static List<ConsumerRecord<String, String>> next(ShareConsumer<String, String> consumer) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Await.until(SOON, () -> "records", () -> {
            consumer.poll(POLL).forEach(records::add);
            return !records.isEmpty();
        });
        return records;
    }

    @Override
    public void close() {
        closings.forEach(Runnable::run);
        connection.close();
    }
}
