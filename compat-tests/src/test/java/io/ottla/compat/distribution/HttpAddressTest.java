package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the programs on Kafka's client name an address that speaks HTTP. */
class HttpAddressTest {
    /** By themselves, the programs would give up later. */
    private static final Duration AT_MOST = Duration.ofSeconds(50);

    @TempDir
    private Path folder;

    static ToolResult ottla(String line) {
        List<String> command = new ArrayList<>(List.of("env", "OTTLA_JAVA_HOME=" + System.getProperty("java.home")));
        command.addAll(
                List.of("sh", Installation.ottlaHome().resolve("bin/ottla").toString()));
        command.addAll(List.of(line.split(" ", -1)));
        return ToolProcess.run(command, null, AT_MOST);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"topics --list --bootstrap-server @", "consume --topic t --boot=http://@,@", "demo --bootstrap @"
            })
    void theProgramEndsAndNamesTheAddress(String line) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        try {
            String address = "127.0.0.1:" + server.getAddress().getPort();

            ToolResult result = ottla(line.replace("@", address));

            assertThat(result.errors()).contains(address + " speaks HTTP");
            assertThat(result.exitCode()).isEqualTo(1);
        } finally {
            server.stop(0);
        }
    }

    /** The probe would come before the tool's own connection. */
    @Test
    void aListenerWithTlsGetsNoProbe() throws Exception {
        Path settings = Files.writeString(
                folder.resolve("tls"),
                "security.protocol = SSL\ndefault.api.timeout.ms=2000\nrequest.timeout.ms=2000\n");
        try (ServerSocket listener = new ServerSocket()) {
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            listener.setSoTimeout((int) AT_MOST.toMillis());
            var tool = CompletableFuture.runAsync(() -> ottla("topics --list --command-config=" + settings
                    + " --bootstrap-server 127.0.0.1:" + listener.getLocalPort()));

            try (Socket first = listener.accept()) {
                assertThat(first.getInputStream().read())
                        .as("a handshake of TLS")
                        .isEqualTo(0x16);
                first.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                tool.get();
            }
        }
    }
}
