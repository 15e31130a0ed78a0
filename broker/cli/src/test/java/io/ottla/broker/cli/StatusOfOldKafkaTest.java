package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ApiKey;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** A broker that lacks an API of the command is too old. Neither TLS nor the login is at fault. */
class StatusOfOldKafkaTest {
    @Test
    void statusNamesTheOldestRelease() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> offerOnlyMetadata(port));

            StatusRun run = StatusRun.of("127.0.0.1:" + port.getLocalPort());

            assertThat(run.output())
                    .contains("does not offer DescribeCluster", "Kafka 3.0")
                    .doesNotContain("TLS");
            assertThat(run.exitCode()).isEqualTo(3);
        }
    }

    /** Answers ApiVersions in version 0. */
    private static void offerOnlyMetadata(ServerSocket port) {
        try (Socket client = port.accept()) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            int correlation = ByteBuffer.wrap(in.readNBytes(in.readInt())).getInt(2 * Short.BYTES);
            ByteBuffer answer = ByteBuffer.allocate(16)
                    .putInt(correlation)
                    .putShort((short) 0)
                    .putInt(1)
                    .putShort(ApiKey.METADATA.id())
                    .putShort((short) 0)
                    .putShort((short) 8);
            DataOutputStream out = new DataOutputStream(client.getOutputStream());
            out.writeInt(answer.capacity());
            out.write(answer.array());
        } catch (IOException closed) {
            // The test fails by its output.
        }
    }
}
