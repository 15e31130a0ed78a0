package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.metrics.traffic.TrafficTally;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The I/O loops count each answered request for its client. */
@Timeout(120)
class CountedTrafficTest {
    private static final ClientName SHOP = new ClientName("shop", "ANONYMOUS");

    private final TrafficTally taken = new TrafficTally();
    private TestServer server;
    private TrafficSource source;

    @BeforeEach
    void start() throws IOException {
        server = new TestServer();
        source = server.countTraffic();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void answer(String clientId, Answer answer) throws InterruptedException {
        Exchange exchange = server.next();
        exchange.noteClientId(clientId);
        exchange.answer(answer);
    }

    private void take() {
        source.take().forEach(ofLoop -> taken.add(ofLoop.join()));
    }

    /** A client may read a response before the loop has learnt of it. */
    private TrafficReport awaitRequests(int count) {
        List<TrafficReport> reports = new ArrayList<>();
        Await.until(() -> {
            take();
            reports.add(taken.take());
            return TrafficReport.sum(reports).total().requests() >= count;
        });
        return TrafficReport.sum(reports);
    }

    @Test
    void theSumsAreThoseOfTheNetworkWhileAConnectionChangesItsLoopAndItsId() throws Exception {
        try (FrameClient client = server.connect()) {
            for (int index = 0; index < 60; index++) {
                client.send("request");
                answer(index % 20 < 10 ? "shop" : "bank", RawResponse.of(new byte[index % 5 == 0 ? 2_000_000 : 10]));
                client.read();
                if (index % 7 == 0) {
                    server.swapLoops();
                } else if (index % 7 == 4) {
                    take();
                }
            }
        }
        TrafficReport report = awaitRequests(60);

        NetworkMetrics network = NetworkMetrics.of(server.metrics);
        assertThat(report.total())
                .isEqualTo(new TrafficAmount(
                        (double) network.bytesIn().sum(),
                        (double) network.bytesOut().sum(),
                        60,
                        0));
        assertThat(report.clients()).containsEntry(SHOP, report.total().times(0.5));
    }

    @Test
    void pausesThatOverlapCountOnce() throws Exception {
        try (FrameClient client = server.connect()) {
            client.sendTogether(List.of("first", "second", "third"));
            List<Exchange> inFlight = List.of(server.next(), server.next(), server.next());
            // The three answers leave together, when the oldest request gets its answer.
            for (Exchange exchange : inFlight.reversed()) {
                exchange.noteClientId("shop");
                exchange.answer(new Answer.Nothing(2_000));
            }

            assertThat(awaitRequests(3).clients().get(SHOP).throttledMs()).isBetween(2_000.0, 3_999.0);
        }
    }
}
