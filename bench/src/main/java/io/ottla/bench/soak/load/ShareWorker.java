package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event.Accepted;
import io.ottla.bench.soak.history.Event.Accepting;
import io.ottla.bench.soak.history.Event.Delivered;
import io.ottla.bench.soak.history.Event.KeepsOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.LongDeserializer;

/** Works off records in a share group. It releases some at their first delivery, and accepts the others. */
final class ShareWorker implements Follower {

    /** Shorter than a failover. So the late answer of a frozen leader never follows the answers of the next one. */
    private static final int REQUEST_TIMEOUT_MS = 2_500;

    private final Stage stage;
    private final String group;
    private final Topic topic;
    private final LongAdder accepted;
    private final LongAdder repeated;

    static ShareWorker ofJobs(Stage stage) {
        return new ShareWorker(stage, "workers", Topic.PLAIN, "none");
    }

    static ShareWorker keepingOrder(Stage stage) {
        stage.note(new KeepsOrder("ordered"));
        return new ShareWorker(stage, "ordered", Topic.TIERED, "key");
    }

    private ShareWorker(Stage stage, String group, Topic topic, String order) {
        this.stage = stage;
        this.group = group;
        this.topic = stage.lasting(topic);
        accepted = stage.counter("share records accepted");
        repeated = stage.counter("share records delivered again");
        Map<ConfigResource, Collection<AlterConfigOp>> settings = Map.of(
                new ConfigResource(ConfigResource.Type.GROUP, group),
                List.of(
                        set("share.auto.offset.reset", "earliest"),
                        set("share.isolation.level", "read_committed"),
                        set("ottla.share.order", order)));
        stage.insist("the settings of the share group", () -> {
            stage.admin().incrementalAlterConfigs(settings).all().get();
            return true;
        });
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }

    @Override
    public void live(Life life) throws InterruptedException {
        Map<String, Object> settings = stage.settings(Map.of(
                "client.id",
                life.client(),
                "group.id",
                group,
                "share.acknowledgement.mode",
                "explicit",
                "request.timeout.ms",
                REQUEST_TIMEOUT_MS));
        ShareConsumer<Long, byte[]> worker =
                new KafkaShareConsumer<>(settings, new LongDeserializer(), new ByteArrayDeserializer());
        try {
            worker.subscribe(List.of(topic.name()));
            while (life.goesOnAfter(1_000)) {
                ConsumerRecords<Long, byte[]> polled = worker.poll(Receiver.POLL);
                Map<TopicPartition, List<Long>> accepting = new HashMap<>();
                polled.partitions().forEach(log -> accepting.put(log, work(worker, log, polled.records(log), life)));
                worker.commitSync(Duration.ofSeconds(10)).forEach((log, failure) -> {
                    List<Long> offsets = accepting.get(log.topicPartition());
                    if (failure.isEmpty() && offsets != null) {
                        stage.note(new Accepted(
                                life.client(), group, log.topicPartition().toString(), offsets));
                        accepted.add(offsets.size());
                        life.progressed();
                    }
                });
            }
        } finally {
            worker.close(Duration.ofSeconds(5));
        }
    }

    /** Returns the offsets that it accepts. */
    private List<Long> work(
            ShareConsumer<Long, byte[]> worker,
            TopicPartition log,
            List<ConsumerRecord<Long, byte[]>> records,
            Life life) {
        stage.note(
                new Delivered(life.client(), group, log.toString(), Payloads.offsets(records), Payloads.ids(records)));
        List<Long> offsets = new ArrayList<>();
        for (ConsumerRecord<Long, byte[]> record : records) {
            boolean isFirst = record.deliveryCount().orElseThrow() == 1;
            repeated.add(isFirst ? 0 : 1);
            if (isFirst && life.oneIn(20)) {
                worker.acknowledge(record, AcknowledgeType.RELEASE);
            } else {
                worker.acknowledge(record, AcknowledgeType.ACCEPT);
                offsets.add(record.offset());
            }
        }
        stage.note(new Accepting(group, log.toString(), offsets));
        return offsets;
    }

    @Override
    public List<Topic> sources() {
        return List.of(topic);
    }

    @Override
    public Map<TopicPartition, Long> offsets() throws ExecutionException, InterruptedException {
        return Follower.numbers(
                stage.admin()
                        .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(group)
                        .get(),
                SharePartitionOffsetInfo::startOffset);
    }
}
