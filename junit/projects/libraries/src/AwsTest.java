import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3AsyncClient;

@OttlaTest
class AwsTest {
    @Test
    void anObjectIsReadByNetty(@BootstrapServers String servers) throws Exception {
        try (var server = new GreetingServer();
                S3AsyncClient s3 = S3AsyncClient.builder()
                        .endpointOverride(URI.create(server.url()))
                        .forcePathStyle(true)
                        .region(Region.US_EAST_1)
                        .credentialsProvider(Keys.create())
                        .build()) {
            var object = s3.getObject(get -> get.bucket("words").key("first"), AsyncResponseTransformer.toBytes());
            Greetings.pass(servers, object.get().asUtf8String());
        }
    }

    @Test
    void theBrokersStoreTakesAProviderOfThisProject() throws Exception {
        assertTrue(authorizationBy(Keys.class).contains("Credential=shop/"));
    }

    @Test
    void theBrokersStoreTakesAProviderOfTheSdk() throws Exception {
        assertEquals(null, authorizationBy(AnonymousCredentialsProvider.class));
    }

    private static String authorizationBy(Class<?> provider) throws IOException {
        var stores =
                ServiceLoader.load(StoreSettings.S3Provider.class).findFirst().orElseThrow();
        try (var server = new GreetingServer()) {
            var keys = Map.of("s3.endpoint.url", server.url(), "aws.credentials.provider.class", provider.getName());
            try (ObjectStore store = stores.open(new StoreSettings.S3("words", keys))) {
                assertEquals("hello", new String(store.find("first").orElseThrow(), UTF_8));
            }
            return server.lastAuthorization();
        }
    }

    public static final class Keys {
        public static AwsCredentialsProvider create() {
            return () -> AwsBasicCredentials.create("shop", "secret");
        }
    }
}
