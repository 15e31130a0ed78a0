package io.ottla.broker.rest.send;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.placement.Partitioner;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Stores the records of all users of a port. Any thread that may wait can use it. */
public final class Producer {
    /** Larger batches gain nothing, and delay the other partitions of their leader. */
    private static final int BATCH_BYTES_MAX = 1 << 20;

    private static final long CREATION_PATIENCE_MS = 10_000;

    /** A topic that was just created through another node reaches this one a moment later. */
    private static final long LAG_PATIENCE_MS = 300;

    private static final long POLL_MS = 10;

    private final Leaders leaders;
    private final LongSupplier steadyMs;
    private final IdleWriters writers = new IdleWriters(Runtime.getRuntime().maxMemory() / 64);

    /** @param receipts one for each record, in their order */
    public record Sent(List<Receipt> receipts, int throttleTimeMs) {}

    public Producer(Leaders leaders, LongSupplier steadyMs) {
        this.leaders = leaders;
        this.steadyMs = steadyMs;
    }

    public String clusterId() {
        return leaders.views().get().image().clusterId();
    }

    /** Finds a topic, or creates it if a producer of this user could. */
    public Reply<TopicImage> topic(String name, RequestContext user) throws InterruptedException {
        TopicImage topic = known(name);
        if (topic != null) {
            return Reply.of(topic, ErrorCode.NONE.code(), null);
        }
        ErrorCode error = askFor(name, user);
        boolean isComing = error == ErrorCode.NONE || (error.isRetriable() && createsTopics());
        long deadlineMs = steadyMs.getAsLong() + (isComing ? CREATION_PATIENCE_MS : LAG_PATIENCE_MS);
        while ((topic = known(name)) == null && steadyMs.getAsLong() < deadlineMs) {
            Thread.sleep(POLL_MS);
        }
        ErrorCode ifMissing = isComing ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : error;
        return Reply.of(topic, (topic == null ? ifMissing : ErrorCode.NONE).code(), null);
    }

    private TopicImage known(String name) {
        return leaders.views().get().image().topics().topic(name);
    }

    private boolean createsTopics() {
        return (Boolean) leaders.views().get().fileConfigs().get("auto.create.topics.enable");
    }

    private ErrorCode askFor(String name, RequestContext user) throws InterruptedException {
        try {
            return leaders.askFor(name, user).get(CREATION_PATIENCE_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException unanswered) {
            return ErrorCode.REQUEST_TIMED_OUT;
        }
    }

    /**
     * Stores records, and waits for their receipts. A key goes to the partition that Java's producer would choose. All
     * records without a key go to one partition, so that they keep their order.
     *
     * @param user may write to the topic
     */
    public Sent send(TopicImage topic, List<Outgoing> records, RequestContext user) throws InterruptedException {
        int batchBytesMax = Math.min(
                BATCH_BYTES_MAX,
                leaders.views().get().settingsOf(topic.name()).batches().batchBytesMax());
        int count = topic.partitions().size();
        int ofKeyless = anyPartitionWithLeader(topic);
        Receipt[] receipts = new Receipt[records.size()];
        Map<Integer, PartitionQueue> queues = new TreeMap<>();
        for (int index = 0; index < records.size(); index++) {
            Outgoing record = records.get(index);
            int partition = record.partition()
                    .orElseGet(() -> record.key() == null ? ofKeyless : partitionOf(record.key(), count));
            if (topic.partition(partition) == null) {
                receipts[index] = new Receipt.Failed(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic has no partition " + partition);
            } else {
                queues.computeIfAbsent(partition, id -> new PartitionQueue(id, records, receipts, batchBytesMax))
                        .add(index);
            }
        }
        int throttleTimeMs = new Delivery(leaders, writers, steadyMs, topic, user).run(queues.values());
        return new Sent(List.of(receipts), throttleTimeMs);
    }

    private static int partitionOf(ByteBuffer key, int count) {
        byte[] bytes = new byte[key.remaining()];
        key.get(key.position(), bytes);
        return Partitioner.MURMUR2.partitionOf(bytes, count);
    }

    /** Chooses at random. With turns, two topics that are written alternately would use only half of their partitions. */
    private static int anyPartitionWithLeader(TopicImage topic) {
        int count = topic.partitions().size();
        int first = ThreadLocalRandom.current().nextInt(count);
        return IntStream.range(0, count)
                .map(step -> (first + step) % count)
                .filter(partition -> topic.partition(partition).leader() >= 0)
                .findFirst()
                .orElse(first);
    }
}
