package io.ottla.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each broker of a test's cluster serves the schema registry. */
@OttlaTest(brokers = 3, schemas = true)
@Tag("full")
@Timeout(300)
class SchemaRegistryClusterTest {
    @Test
    void aResetEmptiesAllBrokersAndAKilledOneKeepsItsUrl(OttlaCluster cluster, @SchemaRegistryUrl String urls) {
        List<Registry> all = Stream.of(urls.split(",", -1)).map(Registry::new).toList();
        int before = all.getFirst().idOf("before", "AVRO", "'int'");
        assertThat(all)
                .hasSize(3)
                .allSatisfy(one -> assertThat(one.get("/schemas/ids/" + before)).startsWith("200 "));

        cluster.control().broker(3).kill();
        cluster.control().reset();

        assertThat(all)
                .allSatisfy(one -> assertThat(one.get("/schemas/ids/" + before)).startsWith("404 "));
        // This broker reads the whole topic anew.
        cluster.stop(2);
        cluster.restart(2);
        assertThat(all.get(1).idOf("after", "AVRO", "'long'")).isGreaterThan(before);
    }
}
