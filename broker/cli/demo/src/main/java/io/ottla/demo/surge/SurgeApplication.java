package io.ottla.demo.surge;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.Stores;

/** The Kafka Streams application. It turns the positions of drivers into prices, exactly once. */
public final class SurgeApplication implements AutoCloseable {
    private static final Duration WINDOW = Duration.ofMinutes(1);

    /** After a failure, one partition may be minutes behind the others. Its positions must still count. */
    private static final Duration GRACE = Duration.ofHours(1);

    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(1);

    private final KafkaStreams streams;
    private volatile Throwable lastFailure;

    /** @param atEachUpdate runs inside the application's transaction, so that the demo can cause faults there */
    public SurgeApplication(String bootstrap, Path stateFolder, Runnable atEachUpdate) {
        streams = new KafkaStreams(topology(atEachUpdate), settings(bootstrap, stateFolder));
        streams.setUncaughtExceptionHandler(failure -> {
            lastFailure = failure;
            return StreamThreadExceptionResponse.REPLACE_THREAD;
        });
        streams.start();
    }

    private static Topology topology(Runnable atEachUpdate) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(SurgeTopics.POSITIONS)
                .groupBy((driver, position) -> Position.parse(position).area())
                .windowedBy(TimeWindows.ofSizeAndGrace(WINDOW, GRACE))
                .aggregate(
                        Demand.NONE::text,
                        (area, position, demand) -> Demand.parse(demand)
                                .plus(Position.parse(position))
                                .text(),
                        // The changelog topic keeps the counts, so the store needs no disk and no RocksDB.
                        Materialized.as(Stores.inMemoryWindowStore("demand", WINDOW.plus(GRACE), WINDOW, false)))
                .toStream()
                .map((minute, demand) -> KeyValue.pair(
                        minute.key(),
                        Price.of(minute.window().start(), Demand.parse(demand)).text()))
                .peek((area, price) -> atEachUpdate.run())
                .to(SurgeTopics.PRICES);
        return builder.build();
    }

    private static Properties settings(String bootstrap, Path stateFolder) {
        Properties settings = new Properties();
        settings.put("application.id", "surge");
        settings.put("bootstrap.servers", bootstrap);
        settings.put("processing.guarantee", StreamsConfig.EXACTLY_ONCE_V2);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("state.dir", stateFolder.toString());
        // Without a cache, each position publishes an update.
        settings.put("statestore.cache.max.bytes", "0");
        // The group soon forgets a crashed thread.
        settings.put("session.timeout.ms", "6000");
        settings.put("heartbeat.interval.ms", "1000");
        return settings;
    }

    /** The last exception after which Kafka Streams has replaced its thread. */
    public Optional<Throwable> lastFailure() {
        return Optional.ofNullable(lastFailure);
    }

    /** Commits the open transaction, and stops the application. */
    @Override
    public void close() {
        streams.close(CLOSE_TIMEOUT);
    }
}
