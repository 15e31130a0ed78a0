package io.ottla.broker.security.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.ottla.broker.net.LogLines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests an issuer whose keys cannot be used: what is logged, and that the keys are fetched again. */
@Timeout(120)
@Tag("full")
class JwtKeySourceTest {
    private static final long HOUR = 3_600_000;

    @ParameterizedTest
    @CsvSource({"503, {}", "200, text", "200, '{\"keys\":[]}'"})
    void thePasswordInAnAddressIsNotLogged(int status, String answer) throws IOException {
        HttpServer issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/keys", exchange -> {
            byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        issuer.start();
        String place = "127.0.0.1:" + issuer.getAddress().getPort() + "/keys";
        try (LogLines lines = new LogLines(JwtKeySource.class.getName())) {
            JwtKeySource.open(URI.create("http://user:hunter2@" + place), IssuerTls.OF_JAVA, HOUR, 1);
            while (lines.warnings().isEmpty()) {
                Thread.onSpinWait();
            }

            assertThat(lines.everything()).contains("http://" + place).doesNotContain("hunter2");
        } finally {
            issuer.stop(0);
        }
    }

    /** The first answers redirect to port 99999. For this port, Java throws an IllegalArgumentException. */
    @Test
    void keysAreFetchedAgainAfterARedirectToAWrongPort() throws Exception {
        byte[] keys = new TestIssuer().withRsaKey("rsa").keySet().getBytes(StandardCharsets.UTF_8);
        AtomicInteger requests = new AtomicInteger();
        HttpServer issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/keys", exchange -> {
            boolean isWrong = requests.incrementAndGet() <= 3;
            exchange.getResponseHeaders().set("Location", "http://127.0.0.1:99999/keys");
            exchange.sendResponseHeaders(isWrong ? 302 : 200, isWrong ? -1 : keys.length);
            if (!isWrong) {
                exchange.getResponseBody().write(keys);
            }
            exchange.close();
        });
        issuer.start();
        try {
            URI address = URI.create("http://127.0.0.1:" + issuer.getAddress().getPort() + "/keys");
            JwtKeySource source = JwtKeySource.open(address, IssuerTls.OF_JAVA, HOUR, 1);
            while (source.newerThan(source.keys()).isEmpty()) {
                Thread.onSpinWait();
            }

            assertThat(requests.get()).isGreaterThan(3);
        } finally {
            issuer.stop(0);
        }
    }
}
