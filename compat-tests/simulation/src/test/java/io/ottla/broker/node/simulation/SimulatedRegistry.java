package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.schemas.Requester;
import io.ottla.broker.security.audit.Actor;
import io.ottla.registry.rest.Request;
import io.ottla.registry.rest.Response;
import io.ottla.registry.rest.Rights;
import io.ottla.registry.topic.SchemaTopic;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The schema registry of a {@link SimulatedCluster}, without its HTTP. */
record SimulatedRegistry(SimulatedCluster cluster) {
    private static final int PATIENCE_MS = 60_000;

    /** Segments of a few records, and tombstones that go soon. */
    static final Map<String, String> COMPACTED_SOON = compactedSoon();

    private static Map<String, String> compactedSoon() {
        Map<String, String> configs = new TreeMap<>(KeyedWriter.COMPACTED);
        configs.put("internal.segment.bytes", "1500");
        return configs;
    }

    static Request registration(String subject, String schema) {
        return Request.of("POST", "/subjects/" + subject + "/versions", "{\"schema\":\"" + schema + "\"}");
    }

    static Request get(String path) {
        return Request.of("GET", path, "");
    }

    static Request delete(String path) {
        return Request.of("DELETE", path, "");
    }

    static int idIn(Response registered) {
        return Integer.parseInt(registered.body().replaceFirst(".*?\"id\":([0-9]+).*", "$1"));
    }

    static CompletableFuture<Response> send(SimulatedProcess node, Request request) {
        node.wake();
        return node.schemas().answer(request, new Requester(Actor.THIS_NODE, Rights.ALL));
    }

    SimulatedProcess node(int id) {
        return cluster.running(id).orElseThrow();
    }

    Response ask(int id, Request request) {
        CompletableFuture<Response> answer = send(node(id), request);
        cluster.runUntil("node " + id + " answers " + request, PATIENCE_MS, answer::isDone);
        return answer.join();
    }

    /** Repeats a request while the topic is unavailable. */
    Response insist(int id, Request request) {
        long endMs = cluster.network().nowMs() + PATIENCE_MS;
        Response response;
        do {
            cluster.runUntil("node " + id + " serves", PATIENCE_MS, () -> {
                cluster.host(id).start();
                return node(id).hasServed();
            });
            response = ask(id, request);
        } while (response.status() == 500 && cluster.network().nowMs() < endMs);
        assertThat(response.isOk()).as("node %d answers %s", id, response).isTrue();
        return response;
    }

    void register(int id, String subject) {
        insist(id, registration(subject, subject));
    }

    String subjects(int id) {
        return insist(id, get("/subjects?deleted=true")).body();
    }

    Optional<PartitionId> partition() {
        return cluster.metadata().partitions().stream()
                .filter(id -> id.topic().equals(SchemaTopic.NAME))
                .findFirst();
    }

    int leader() {
        return cluster.metadata().of(partition().orElseThrow()).leader();
    }

    void create(int partitions, int replicas, Map<String, String> configs) {
        cluster.operator().createTopic(SchemaTopic.NAME, partitions, replicas, configs);
        cluster.runUntil("the topic exists", PATIENCE_MS, () -> partition().isPresent());
    }
}
