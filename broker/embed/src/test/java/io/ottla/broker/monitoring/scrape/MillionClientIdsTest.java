package io.ottla.broker.monitoring.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** One connection sends each request under a new client id, and one request of twenty under the id "heavy". */
@Tag("full")
@Timeout(300)
@Isolated("measures the heap")
class MillionClientIdsTest {
    private static final int IDS = 1_000_000;
    private static final int AT_ONCE = 1_000;
    private static final int HEAVY_AT_ONCE = 50;

    /** The ids alone would take over 50 MB. */
    private static final long GROWTH_BYTES_MAX = 20 << 20;

    @Test
    void theHeapStaysBoundedAndEachRequestIsCounted() throws Exception {
        Settings settings = Settings.builder()
                .listen("127.0.0.1", 0)
                .temporaryData()
                .set("ottla.metrics.listener", "127.0.0.1:0")
                .set("ottla.traffic.accounting.enable", "true")
                .build();
        try (Ottla broker = Ottla.start(settings);
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(),
                        broker.endpoints().getFirst().port())) {
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            Scrapes.await(broker, "ottla_client_requests_total");
            long beforeBytes = usedHeapBytes();
            for (int first = 0; first < IDS; first += AT_ONCE) {
                exchange(out, in, first);
            }
            assertThat(usedHeapBytes() - beforeBytes).isLessThan(GROWTH_BYTES_MAX);

            List<String> page = Scrapes.await(broker, "ottla_user_requests_total{user=\"ANONYMOUS\"} 1050000.0");
            assertThat(page)
                    .contains("ottla_client_requests_total{client_id=\"heavy\",user=\"ANONYMOUS\"} 50000.0")
                    .filteredOn(line -> line.startsWith("ottla_client_requests_total"))
                    .hasSize(101);
            assertThat(sum(page, "ottla_client_requests_total")).isEqualTo(1_050_000);
            assertThat(sum(page, "ottla_client_received_bytes_total"))
                    .isEqualTo(sum(page, "ottla_network_received_bytes_total"));
            assertThat(sum(page, "ottla_client_sent_bytes_total"))
                    .isEqualTo(sum(page, "ottla_network_sent_bytes_total"));
        }
    }

    private static void exchange(DataOutputStream out, DataInputStream in, int firstId) throws IOException {
        for (int index = 0; index < AT_ONCE + HEAVY_AT_ONCE; index++) {
            writeMetadataRequest(out, index < AT_ONCE ? "invented-" + (firstId + index) : "heavy");
        }
        out.flush();
        for (int index = 0; index < AT_ONCE + HEAVY_AT_ONCE; index++) {
            in.skipNBytes(in.readInt());
        }
    }

    /** Version 1, for no topic. */
    private static void writeMetadataRequest(DataOutputStream out, String clientId) throws IOException {
        out.writeInt(3 * Short.BYTES + 2 * Integer.BYTES + clientId.length());
        out.writeShort(ApiKeys.METADATA.id);
        out.writeShort(1);
        out.writeInt(0);
        out.writeUTF(clientId);
        out.writeInt(0);
    }

    private static long usedHeapBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static double sum(List<String> page, String metric) {
        return page.stream()
                .filter(line -> line.startsWith(metric))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
