package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.image.Registry;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.rest.Request;
import io.ottla.registry.rest.Response;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A client of the schema registry. It registers a new subject, may delete it again, and reads it after each change.
 * Each request goes to a random node, and is repeated until its answer is certain.
 */
final class SubjectOwner {
    private static final int SHARED_SCHEMAS = 5;

    private final SimulatedCluster cluster;
    private final String name;
    private final Map<Integer, String> schemasById;
    private final Queue<Step> steps = new ArrayDeque<>();

    /** The ids of the subjects that must stay. */
    private final Map<String, Integer> kept = new TreeMap<>();

    private final List<String> removed = new ArrayList<>();

    private int subjects;
    private SimulatedProcess asked;
    private CompletableFuture<Response> answer;

    /** True if an earlier attempt of the present step may have taken effect. */
    private boolean isInDoubt;

    private record Step(Request request, Consumer<Response> check) {}

    /** @param schemasById the ids that any client was told */
    SubjectOwner(SimulatedCluster cluster, String name, Map<Integer, String> schemasById) {
        this.cluster = cluster;
        this.name = name;
        this.schemasById = schemasById;
    }

    boolean isIdle() {
        return steps.isEmpty();
    }

    void beginSubject() {
        String subject = name + "-" + subjects++;
        String path = "/subjects/" + subject;
        String schema =
                cluster.random().nextInt(3) == 0 ? "shared" + cluster.random().nextInt(SHARED_SCHEMAS) : subject;
        Request versions = SimulatedRegistry.get(path + "/versions?deleted=true");
        steps.add(
                new Step(SimulatedRegistry.registration(subject, schema), response -> note(subject, schema, response)));
        steps.add(new Step(versions, response -> assertThat(response.body()).isEqualTo("[1]")));
        if (cluster.random().nextBoolean()) {
            steps.add(new Step(SimulatedRegistry.delete(path), this::checkDeletion));
            steps.add(new Step(SimulatedRegistry.delete(path + "?permanent=true"), this::checkDeletion));
            steps.add(new Step(versions, response -> {
                assertThat(response.status())
                        .as("%s after its deletion", subject)
                        .isEqualTo(404);
                kept.remove(subject);
                removed.add(subject);
            }));
        }
    }

    private void note(String subject, String schema, Response response) {
        assertThat(response.isOk()).as("%s", response).isTrue();
        int id = SimulatedRegistry.idIn(response);
        assertThat(schemasById.computeIfAbsent(id, any -> schema))
                .as("the schema of id %d", id)
                .isEqualTo(schema);
        kept.put(subject, id);
    }

    private void checkDeletion(Response response) {
        assertThat(response.isOk() || (isInDoubt && response.status() == 404))
                .as("a deletion gets %s", response)
                .isTrue();
    }

    void step() {
        if (answer != null && (asked.hasEnded() || answer.isDone())) {
            if (asked.hasEnded() || answer.join().status() == 500) {
                isInDoubt = true;
            } else {
                steps.remove().check().accept(answer.join());
                isInDoubt = false;
            }
            answer = null;
        }
        if (answer == null && !steps.isEmpty()) {
            cluster.anyRunning()
                    .filter(node -> node.hasServed() && !node.isStopping())
                    .ifPresent(node -> {
                        asked = node;
                        answer = SimulatedRegistry.send(node, steps.element().request());
                    });
        }
    }

    /** Checks that the registry has what this client was told. Called when it is idle. */
    void check(Registry registry) {
        Function<String, Optional<Version>> first = subject -> registry.catalog()
                .subject(SubjectName.parse(subject, SubjectName.DEFAULT_CONTEXT))
                .version(1);
        kept.forEach((subject, id) -> {
            Optional<Version> version = first.apply(subject).filter(Version::isLive);
            assertThat(version.map(Version::id)).as("the id of %s", subject).hasValue(id);
            assertThat(version.orElseThrow().schema().text()).isEqualTo(schemasById.get(id));
        });
        assertThat(removed).allMatch(subject -> first.apply(subject).isEmpty());
    }
}
