import io.netty.channel.epoll.Epoll;
import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import org.junit.jupiter.api.Test;
import reactor.netty.http.client.HttpClient;

@OttlaTest
class ReactorNettyTest {
    @Test
    void aPageIsReadByTheNativeTransport(@BootstrapServers String servers) throws Exception {
        Epoll.ensureAvailability();
        try (var server = new GreetingServer()) {
            var page = HttpClient.create().get().uri(server.url()).responseContent();
            Greetings.pass(servers, page.aggregate().asString().block());
        }
    }
}
