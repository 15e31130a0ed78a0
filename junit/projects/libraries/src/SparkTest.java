import static org.junit.jupiter.api.Assertions.assertEquals;

import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.util.List;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.Test;

@OttlaTest
class SparkTest {
    @Test
    void aQueryReadsTheTopic(@BootstrapServers String servers) throws Exception {
        Greetings.pass(servers, "hello");
        try (SparkSession spark = SparkSession.builder()
                .master("local[1]")
                .config("spark.ui.enabled", false)
                .getOrCreate()) {
            List<String> read = spark.read()
                    .format("kafka")
                    .option("kafka.bootstrap.servers", servers)
                    .option("subscribe", Greetings.TOPIC)
                    .load()
                    .selectExpr("CAST(value AS STRING)")
                    .as(Encoders.STRING())
                    .collectAsList();
            assertEquals(Greetings.SENT, read);
        }
    }
}
