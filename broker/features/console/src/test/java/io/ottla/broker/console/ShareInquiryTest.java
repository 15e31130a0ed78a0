package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.peer.client.ClusterClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** Tests that a census goes on without the offsets of share groups. */
class ShareInquiryTest {
    @Test
    void aSilentBrokerIsReportedBeforeItsRequestTimesOut() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var inquiry = new ShareInquiry(
                        new ClusterClient.Home(1, (InetSocketAddress) silent.getLocalSocketAddress(), new LongAdder()),
                        1)) {
            assertThatThrownBy(() -> inquiry.offsets(List.of(List.of("g")))).hasMessageContaining("are late");
        }
    }
}
