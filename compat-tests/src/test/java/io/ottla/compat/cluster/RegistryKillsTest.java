package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients register Avro schemas at three nodes, which are killed in turn. */
@Tag("long")
class RegistryKillsTest {
    private static final String LISTENER = "ottla.schemas.listener";
    private static final int KILLS = Integer.getInteger("cluster.kills", 3);
    private static final Duration WITHIN = Duration.ofMinutes(2);

    private final HttpClient http = HttpClient.newBuilder()
            .proxy(HttpClient.Builder.NO_PROXY)
            .version(HttpClient.Version.HTTP_1_1)
            .build();
    private final AtomicInteger names = new AtomicInteger();
    private final Map<String, String> idsByName = new ConcurrentHashMap<>();
    private volatile boolean isOver;

    @Test
    void eachAcknowledgedIdKeepsItsSchema(@TempDir Path folder) {
        try (ProcessCluster cluster = Clusters.replicated(folder)
                .configure(node -> node.with(LISTENER, node.host() + ":" + FreePorts.pick()))
                .start()) {
            List<CompletableFuture<Void>> clients = cluster.nodes().stream()
                    .map(node -> CompletableFuture.runAsync(() -> register(node), Thread::startVirtualThread))
                    .toList();
            try {
                for (int kill = 0; kill < KILLS; kill++) {
                    awaitMore();
                    cluster.node(1 + kill % 3).kill();
                    awaitMore();
                    cluster.node(1 + kill % 3).start();
                }
            } finally {
                isOver = true;
            }
            clients.forEach(CompletableFuture::join);

            assertThat(idsByName.values()).doesNotHaveDuplicates();
            for (Target node : cluster.nodes()) {
                Await.until(
                        WITHIN,
                        () -> "the subjects",
                        () -> ask(node, "GET", "/subjects", "").isPresent());
                idsByName.forEach((name, id) -> assertThat(ask(node, "GET", "/schemas/ids/" + id + "/schema", ""))
                        .hasValue(schema(name)));
            }
        }
    }

    private void awaitMore() {
        int wanted = idsByName.size() + 20;
        Await.until(WITHIN, () -> wanted + " registrations", () -> idsByName.size() >= wanted);
    }

    private static String schema(String name) {
        return "{\"type\":\"fixed\",\"name\":\"" + name + "\",\"size\":1}";
    }

    private void register(Target node) {
        while (!isOver) {
            String name = "n" + names.incrementAndGet();
            String body = "{\"schema\":\"" + schema(name).replace("\"", "\\\"") + "\"}";
            ask(node, "POST", "/subjects/" + name + "/versions", body)
                    .ifPresent(answer -> idsByName.put(name, answer.replaceFirst(".*?\"id\":([0-9]+).*", "$1")));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    /** Empty after an error, and while the node is down. */
    private Optional<String> ask(Target node, String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + node.settings().properties().get(LISTENER) + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .handle((response, failure) -> Optional.ofNullable(response)
                        .filter(answer -> answer.statusCode() == 200)
                        .map(HttpResponse::body))
                .join();
    }
}
