import static org.junit.jupiter.api.Assertions.assertEquals;

import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.util.List;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.junit.jupiter.api.Test;

@OttlaTest
class FlinkTest {
    @Test
    void aJobReadsTheTopic(@BootstrapServers String servers) throws Exception {
        Greetings.pass(servers, "hello");
        KafkaSource<String> source = KafkaSource.<String>builder()
                .setBootstrapServers(servers)
                .setTopics(Greetings.TOPIC)
                .setBounded(OffsetsInitializer.latest())
                .setValueOnlyDeserializer(new SimpleStringSchema())
                .build();
        Configuration loopback = new Configuration();
        for (String key :
                List.of("rest.bind-address", "jobmanager.bind-host", "taskmanager.bind-host", "taskmanager.host")) {
            loopback.setString(key, "127.0.0.1");
        }

        List<String> read = StreamExecutionEnvironment.createLocalEnvironment(1, loopback)
                .fromSource(source, WatermarkStrategy.noWatermarks(), "greetings")
                .executeAndCollect(Greetings.SENT.size() + 1);

        assertEquals(Greetings.SENT, read);
    }
}
