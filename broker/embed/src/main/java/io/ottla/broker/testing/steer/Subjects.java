package io.ottla.broker.testing.steer;

import io.ottla.broker.schemas.Schemas;
import io.ottla.broker.schemas.wiring.RegistryPort;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.call.Patience;
import io.ottla.broker.testing.run.TestedNode;
import io.ottla.registry.topic.SchemaTopic;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Empties the schema registry, if brokers of this process serve one. */
record Subjects(Brokers brokers, Patience patience) {

    /** True for the registry's topic. Its records stay, since they hold the highest id. */
    boolean areStoredIn(String topic) {
        return topic.equals(SchemaTopic.NAME) && !serving().isEmpty();
    }

    /** Goes through all nodes, since each answers for known schemas from an image that may be behind. */
    void clear() {
        for (TestedNode node : serving()) {
            Schemas schemas = node.insides()
                    .features()
                    .find(RegistryPort.class)
                    .orElseThrow()
                    .service();
            patience.until(() -> await(node, schemas.clear()));
        }
    }

    private static void await(TestedNode node, CompletableFuture<Void> clearing) throws NotYetException {
        Optional<Throwable> failure = node.answer(clearing.handle((done, cause) -> Optional.ofNullable(cause)));
        if (failure.isPresent()) {
            throw new NotYetException(
                    "the schema registry fails: " + failure.get().getMessage());
        }
    }

    private List<TestedNode> serving() {
        return brokers.nodes().stream()
                .filter(node ->
                        node.insides().features().find(RegistryPort.class).isPresent())
                .toList();
    }
}
