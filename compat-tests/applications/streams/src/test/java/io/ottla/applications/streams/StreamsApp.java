package io.ottla.applications.streams;

import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.StateRestoreListener;

/** Runs a Kafka Streams topology against a target with {@code exactly_once_v2}. */
final class StreamsApp implements AutoCloseable {
    private static final Duration WITHIN = Duration.ofSeconds(60);

    private final KafkaStreams streams;
    private final AtomicLong restored = new AtomicLong();

    private StreamsApp(KafkaStreams streams) {
        this.streams = streams;
    }

    /** Starts the application in a classic group, and waits until it is running. */
    static StreamsApp start(Target target, String name, Topology topology, Path stateFolder) {
        Properties settings = new Properties();
        // Short, because a closed application does not leave its group. The next start waits for this timeout.
        settings.put("session.timeout.ms", "2000");
        settings.put("heartbeat.interval.ms", "300");
        return start(target, name, topology, stateFolder, settings);
    }

    /** Starts the application in a streams group, whose tasks the broker assigns (KIP-1071). */
    static StreamsApp startInStreamsGroup(Target target, String name, Topology topology, Path stateFolder) {
        Properties settings = new Properties();
        settings.put("group.protocol", "streams");
        return start(target, name, topology, stateFolder, settings);
    }

    private static StreamsApp start(
            Target target, String name, Topology topology, Path stateFolder, Properties settings) {
        settings.put("application.id", name);
        settings.put("bootstrap.servers", target.bootstrap());
        settings.put("state.dir", stateFolder.toString());
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("replication.factor", "1");
        settings.put("commit.interval.ms", "100");
        settings.put("auto.offset.reset", "earliest");
        settings.put("default.key.serde", Serdes.String().getClass().getName());
        settings.put("default.value.serde", Serdes.String().getClass().getName());
        KafkaStreams streams = new KafkaStreams(topology, settings);
        StreamsApp app = new StreamsApp(streams);
        streams.setGlobalStateRestoreListener(app.new Count());
        streams.start();
        Await.until(
                WITHIN,
                () -> name + " to run; it is " + streams.state(),
                () -> streams.state() == KafkaStreams.State.RUNNING);
        return app;
    }

    /** The count of changelog records that were read to restore the state. */
    long restored() {
        return restored.get();
    }

    @Override
    public void close() {
        streams.close(WITHIN);
    }

    private final class Count implements StateRestoreListener {
        @Override
        public void onRestoreStart(TopicPartition partition, String store, long startOffset, long endOffset) {
            // Only the total at the end is counted.
        }

        @Override
        public void onBatchRestored(TopicPartition partition, String store, long batchEndOffset, long records) {
            // Only the total at the end is counted.
        }

        @Override
        public void onRestoreEnd(TopicPartition partition, String store, long total) {
            restored.addAndGet(total);
        }
    }
}
