package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.MetadataRequest;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a running broker stops: it answers waiting requests, and ends its threads. */
@Timeout(60)
class ClosingTest {
    /** The last version of Fetch in which topics have names. The test uses the same version of Metadata. */
    private static final int BY_NAME = 12;

    private static final int LONGER_THAN_ANY_PATIENCE_MS = 600_000;

    @Test
    void aWaitingFetchIsAnsweredAndDoesNotDelayTheStop() throws Exception {
        Ottla broker = Ottla.start();
        int port = broker.endpoints().getFirst().port();
        try (FrameClient client = new FrameClient(new InetSocketAddress("localhost", port))) {
            MetadataRequest topic =
                    new MetadataRequest().topics(List.of(new MetadataRequest.MetadataRequestTopic().name("t")));
            // This request creates the topic.
            client.send(Calls.request(ApiKey.METADATA, BY_NAME, 1, topic));
            client.read();
            client.send(Calls.request(ApiKey.FETCH, BY_NAME, 2, waitingFetch()));
            awaitFetch(broker);

            broker.close();

            FetchResponse response = Calls.response(client.read(), ApiKey.FETCH, BY_NAME, 2, FetchResponse::read);
            assertThat(response.responses().getFirst().partitions())
                    .singleElement()
                    .satisfies(partition -> {
                        assertThat(partition.errorCode()).isZero();
                        assertThat(partition.records().sizeInBytes()).isZero();
                    });
            assertThat(client.isClosedByBroker()).isTrue();
        } finally {
            broker.close();
        }
    }

    @Test
    void anInterruptOfTheCallerDoesNotCutTheStopShort(@TempDir Path data) throws InterruptedException {
        Settings settings = Settings.builder().listen("localhost", 0).data(data).build();
        Ottla broker = Ottla.start(settings);

        Thread.currentThread().interrupt();
        broker.close();

        assertThat(Thread.interrupted()).isTrue();
        assertNoKeeperIsLeft();
        Ottla.start(settings).close();
    }

    /**
     * Waits until all keepers have ended. A keeper is a thread that owns a broker's data folders. It may take a moment
     * to end after its last task.
     */
    private static void assertNoKeeperIsLeft() throws InterruptedException {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().startsWith("ottla-keeper")) {
                assertThat(thread.join(Duration.ofSeconds(20)))
                        .as("%s ends", thread)
                        .isTrue();
            }
        }
    }

    private static FetchRequest waitingFetch() {
        return new FetchRequest()
                .maxWaitMs(LONGER_THAN_ANY_PATIENCE_MS)
                .minBytes(1)
                .maxBytes(1 << 20)
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topic("t")
                        .partitions(List.of(
                                new FetchRequest.FetchPartition().partition(0).partitionMaxBytes(1 << 20)))));
    }

    private static void awaitFetch(Ottla broker) throws InterruptedException {
        Counter fetches = broker.metrics().counter(MetricName.of("requests_total", "api", ApiKey.FETCH.apiName()));
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (fetches.sum() == 0) {
            assertThat(System.nanoTime()).as("deadline").isLessThan(deadlineNs);
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }
}
