import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;

/** Answers each HTTP request with "hello", which a client of S3 takes for an object. */
final class GreetingServer implements AutoCloseable {
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private volatile String lastAuthorization;

    GreetingServer() throws IOException {
        server.createContext("/", exchange -> {
            try (exchange) {
                lastAuthorization = exchange.getRequestHeaders().getFirst("Authorization");
                byte[] body = "hello".getBytes(UTF_8);
                exchange.getResponseHeaders().add("ETag", "\"1\"");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    String lastAuthorization() {
        return lastAuthorization;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
