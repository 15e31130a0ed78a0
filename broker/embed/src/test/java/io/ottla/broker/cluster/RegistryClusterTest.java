package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.schemas.http.RegistryClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The schema registry at four brokers, of which one has no replica of its topic. */
@Timeout(300)
@Tag("full")
class RegistryClusterTest {
    private static final int BROKERS = 4;
    private static final int WRITERS = 16;

    @Test
    void concurrentWritersAtAllBrokersGetDistinctIdsThatAllBrokersKnow() {
        try (OttlaCluster cluster = OttlaCluster.start(
                        Collections.nCopies(BROKERS, 0),
                        (id, settings) -> settings.set("ottla.schemas.listener", ":0"));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<List<Integer>>> ids = IntStream.range(0, WRITERS)
                    .mapToObj(writer -> CompletableFuture.supplyAsync(() -> write(cluster, writer), threads))
                    .toList();

            assertThat(ids.stream().flatMap(own -> own.join().stream())).doesNotHaveDuplicates();
        }
    }

    private static List<Integer> write(OttlaCluster cluster, int writer) {
        RegistryClient own = RegistryClient.of(cluster.broker(1 + writer % BROKERS));
        RegistryClient other = RegistryClient.of(cluster.broker(1 + (writer + 1) % BROKERS));
        List<Integer> ids = new ArrayList<>();
        for (int version = 1; version <= 3; version++) {
            String schema = "w" + writer + "v" + version + "?";
            ids.add(own.idOf("s" + writer, schema));
            assertThat(other.get("/subjects/s" + writer + "/versions/latest/schema"))
                    .isEqualTo("200 " + schema);
        }
        return ids;
    }
}
