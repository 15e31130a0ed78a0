package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.listing.GroupListing;
import io.ottla.broker.cli.listing.GroupReport;
import io.ottla.broker.cli.listing.Trends;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the trends of {@code ottla groups list}, with a clock whose pause lets the groups move. */
@Tag("full")
@Timeout(120)
class GroupTrendTest {
    private static final class Pause implements ClientClock {
        private final long nowMs = System.currentTimeMillis();
        private Runnable meanwhile;
        private long steadyMs;

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public long steadyMs() {
            return steadyMs;
        }

        @Override
        public void sleep(long ms) {
            steadyMs += ms;
            meanwhile.run();
        }
    }

    @Test
    void aSecondLookTellsWhoFallsBehindAndWhoCatchesUp() throws Exception {
        try (Ottla broker = Ottla.start(Settings.builder()
                        .listen("localhost", 0)
                        .temporaryData()
                        .build());
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", broker.bootstrapServers()),
                        new StringSerializer(),
                        new StringSerializer());
                var client = BrokerConnection.plain(addressOf(broker), 60_000)) {
            Pause pause = new Pause();
            send(producer, 100);
            List.of("stopped", "fast", "even").forEach(group -> commit(admin, group, 0));
            pause.meanwhile = () -> {
                send(producer, 10);
                commit(admin, "fast", 60);
                commit(admin, "even", 10);
            };
            GroupListing listing = new GroupListing(client, pause);
            List<GroupReport> groups = listing.all();

            assertThat(Trends.of(listing, groups, pause, false).lagPerS()).isEmpty();
            assertThat(Trends.of(listing, groups, pause, true).lagPerS())
                    .isEqualTo(Map.of("stopped", 2.0, "fast", -10.0, "even", 0.0));
        }
    }

    private static InetSocketAddress addressOf(Ottla broker) {
        Endpoint at = broker.endpoints().getFirst();
        return new InetSocketAddress(at.host(), at.port());
    }

    /** The first record is old enough to be a lag, and the others show that the topic is in use. */
    private static void send(KafkaProducer<String, String> producer, int records) {
        for (int count = 0; count < records; count++) {
            long timestamp = System.currentTimeMillis() + (count == 0 ? -3_600_000 : 0);
            var _ = producer.send(new ProducerRecord<>("t", 0, timestamp, "key", "value"));
        }
        producer.flush();
    }

    private static void commit(Admin admin, String group, long offset) {
        admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition("t", 0), new OffsetAndMetadata(offset)))
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }
}
