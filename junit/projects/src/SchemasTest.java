import static org.junit.jupiter.api.Assertions.assertEquals;

import io.ottla.junit.OttlaTest;
import io.ottla.junit.SchemaRegistryUrl;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

/** The formats work beside the libraries of this project. */
@OttlaTest(schemas = true)
class SchemasTest {
    @SchemaRegistryUrl
    String url;

    @Test
    void eachFormatIsRegistered() throws Exception {
        register("AVRO", "\\\"int\\\"");
        register("PROTOBUF", "message Order {}");
        register("JSON", "{}");
    }

    private void register(String type, String schema) throws Exception {
        String body = "{\"schemaType\":\"" + type + "\",\"schema\":\"" + schema + "\"}";
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/subjects/" + type + "/versions"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            assertEquals(200, response.statusCode(), response.body());
        }
    }
}
