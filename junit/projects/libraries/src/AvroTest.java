import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import io.ottla.junit.SchemaRegistryUrl;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.junit.jupiter.api.Test;

@OttlaTest(schemas = true)
class AvroTest {
    @Test
    void aSchemaComesBackFromTheRegistry(@BootstrapServers String servers, @SchemaRegistryUrl String registry)
            throws Exception {
        Schema schema =
                SchemaBuilder.record("hello").fields().requiredInt("times").endRecord();
        ObjectMapper json = new ObjectMapper();
        String body = json.writeValueAsString(Map.of("schema", schema.toString()));
        String versions = registry + "/subjects/words/versions";
        HttpRequest post = HttpRequest.newBuilder(URI.create(versions))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertEquals(
                    200, http.send(post, HttpResponse.BodyHandlers.discarding()).statusCode());
        }

        String stored =
                json.readTree(URI.create(versions + "/1").toURL()).get("schema").asText();

        Greetings.pass(servers, new Schema.Parser().parse(stored).getName());
    }
}
