import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.avro.AvroSchema;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;

/**
 * Registers a schema by the client through which Confluent's serializers for Java reach a registry. The arguments are a
 * subject, and files with the settings of a serializer. Prints the HTTP status for each file.
 */
public final class ConfluentLogin {
    public static void main(String[] arguments) throws Exception {
        for (int index = 1; index < arguments.length; index++) {
            Properties file = new Properties();
            try (Reader text = Files.newBufferedReader(Path.of(arguments[index]))) {
                file.load(text);
            }
            Map<String, Object> settings = new HashMap<>();
            file.forEach((key, value) -> settings.put((String) key, value));
            var client = new CachedSchemaRegistryClient(file.getProperty("schema.registry.url"), 10, settings);
            try {
                client.register(arguments[0], new AvroSchema("\"string\""));
                System.out.println("STATUS 200");
            } catch (RestClientException refused) {
                System.out.println("STATUS " + refused.getStatus());
            }
        }
    }
}
