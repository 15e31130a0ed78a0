import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import org.asynchttpclient.Dsl;
import org.junit.jupiter.api.Test;

@OttlaTest
class AsyncHttpTest {
    @Test
    void aPageIsReadByAnOldNetty(@BootstrapServers String servers) throws Exception {
        try (var server = new GreetingServer();
                var client = Dsl.asyncHttpClient()) {
            Greetings.pass(
                    servers, client.prepareGet(server.url()).execute().get().getResponseBody());
        }
    }
}
