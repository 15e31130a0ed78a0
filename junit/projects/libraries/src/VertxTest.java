import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import org.junit.jupiter.api.Test;

@OttlaTest
class VertxTest {
    @Test
    void aPageIsServedAndRead(@BootstrapServers String servers) throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            var client = vertx.createHttpClient();
            var page = vertx.createHttpServer()
                    .requestHandler(request -> request.response().end("hello"))
                    .listen(0, "127.0.0.1")
                    .compose(server -> client.request(HttpMethod.GET, server.actualPort(), "127.0.0.1", "/"))
                    .compose(request -> request.send().compose(response -> response.body()));
            Greetings.pass(
                    servers,
                    page.toCompletionStage().toCompletableFuture().get().toString());
        } finally {
            vertx.close();
        }
    }
}
