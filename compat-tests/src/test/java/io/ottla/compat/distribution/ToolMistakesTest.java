package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistake in the arguments of one of Kafka's tools gets a plain error, and no stack trace. */
class ToolMistakesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        configs --describe --json --bootstrap-server @              | have no --json
        topics --list --bootstrap-server localhost                  | is not HOST:PORT
        demo --bootstrap=@,localhost:65536                          | is not HOST:PORT
        groups --list --wrong --bootstrap-server @                  | wrong is not a recognized option
        topics --list --command-config missing --bootstrap-server @ | there is no file missing
        """)
    void theErrorNamesTheMistake(String line, String error) throws IOException {
        // A port that is bound without listening refuses connections, and no other test can take it.
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            ToolResult result = HttpAddressTest.ottla(line.replace("@", "127.0.0.1:" + closed.getLocalPort()));

            assertThat(result.text() + result.errors()).contains(error).doesNotContain("Exception", "\tat ");
            assertThat(result.exitCode()).isEqualTo(1);
        }
    }
}
