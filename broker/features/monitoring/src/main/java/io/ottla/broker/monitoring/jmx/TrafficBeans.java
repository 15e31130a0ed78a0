package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.TrafficProbe;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Kafka's {@code BrokerTopicMetrics}, and the lag of this broker as a follower. A topic has beans while one of its
 * logs is open here. Any thread may call the methods.
 */
final class TrafficBeans implements TrafficProbe {
    private final Registry registry;
    private final Registry.Room room;
    private final Counts<Metric> ofAll;
    private final ConcurrentMap<String, Topic> topics = new ConcurrentHashMap<>();
    /** The partitions that lacked committed records after their leader's last answer. */
    private final ConcurrentMap<TopicPartition, Long> lags = new ConcurrentHashMap<>();

    private enum Metric {
        MESSAGES_IN("MessagesInPerSec", "messages"),
        BYTES_IN("BytesInPerSec", "bytes"),
        BYTES_OUT("BytesOutPerSec", "bytes"),
        BYTES_REJECTED("BytesRejectedPerSec", "bytes"),
        PRODUCES("TotalProduceRequestsPerSec", "requests"),
        FAILED_PRODUCES("FailedProduceRequestsPerSec", "requests"),
        FETCHES("TotalFetchRequestsPerSec", "requests"),
        FAILED_FETCHES("FailedFetchRequestsPerSec", "requests"),
        REPLICATION_IN("ReplicationBytesInPerSec", "bytes"),
        REPLICATION_OUT("ReplicationBytesOutPerSec", "bytes");

        private final String beanName;
        private final String events;

        Metric(String name, String events) {
            this.beanName = "kafka.server:type=BrokerTopicMetrics,name=" + name;
            this.events = events;
        }
    }

    private record Topic(Registry.Group beans, Counts<Metric> counts, int openLogs) {
        Topic plusLogs(int more) {
            return new Topic(beans, counts, openLogs + more);
        }
    }

    TrafficBeans(Registry registry, long topicBeansMax) {
        this.registry = registry;
        this.room = registry.room("topics", topicBeansMax);
        this.ofAll = new Counts<>((metric, sum) -> registry.add(meter(metric, "", sum)));
        for (Metric metric : Metric.values()) {
            ofAll.add(metric, 0);
        }
        registry.add(() -> List.of(Bean.gauge(
                "kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica",
                () -> lags.values().stream().reduce(0L, Math::max))));
    }

    private Supplier<List<Bean<?>>> meter(Metric metric, String keys, LongSupplier sum) {
        Meter meter = new Meter(metric.events, sum, registry.clockNs());
        return () -> List.of(meter.bean(metric.beanName + keys));
    }

    void opened(TopicPartition partition) {
        topics.compute(partition.topic(), (name, known) -> known == null ? newTopic(name) : known.plusLogs(1));
    }

    private Topic newTopic(String name) {
        Registry.Group beans = room.newGroup();
        return new Topic(beans, new Counts<>((metric, sum) -> beans.add(meter(metric, ",topic=" + name, sum))), 1);
    }

    void closed(TopicPartition partition) {
        forgetLag(partition);
        topics.computeIfPresent(partition.topic(), (name, known) -> {
            if (known.openLogs() > 1) {
                return known.plusLogs(-1);
            }
            known.beans().remove();
            return null;
        });
    }

    void forgetLag(TopicPartition partition) {
        lags.remove(partition);
    }

    private void add(String name, Metric metric, long amount) {
        ofAll.add(metric, amount);
        Topic topic = topics.get(name);
        if (topic != null) {
            topic.counts().add(metric, amount);
        }
    }

    @Override
    public void appended(String topic, ByteBuffer bytes, int start) {
        RecordBatch batch = RecordBatch.at(bytes, start);
        add(topic, Metric.PRODUCES, 1);
        add(topic, Metric.BYTES_IN, batch.sizeInBytes());
        add(topic, Metric.MESSAGES_IN, batch.recordCount());
    }

    @Override
    public void refused(String topic, ErrorCode error, int bytes) {
        add(topic, Metric.PRODUCES, 1);
        if (error == ErrorCode.MESSAGE_TOO_LARGE) {
            add(topic, Metric.BYTES_REJECTED, bytes);
        } else if (AppendReply.tellsLogStart(error)) {
            // Kafka counts the same errors as failures: those that it does not expect in normal operation.
            add(topic, Metric.FAILED_PRODUCES, 1);
        }
    }

    @Override
    public void fetched(String topic, ErrorCode error, int bytes, boolean byFollower) {
        add(topic, Metric.FETCHES, 1);
        if (error == ErrorCode.CORRUPT_MESSAGE || error == ErrorCode.UNKNOWN_SERVER_ERROR) {
            add(topic, Metric.FAILED_FETCHES, 1);
        }
        if (byFollower) {
            ofAll.add(Metric.REPLICATION_OUT, bytes);
        } else {
            add(topic, Metric.BYTES_OUT, bytes);
        }
    }

    @Override
    public void delivered(String topic, int bytes) {
        add(topic, Metric.BYTES_OUT, bytes);
    }

    @Override
    public void copied(TopicPartition partition, int bytes, long lag) {
        ofAll.add(Metric.REPLICATION_IN, bytes);
        if (lag > 0) {
            lags.put(partition, lag);
        } else {
            forgetLag(partition);
        }
    }
}
