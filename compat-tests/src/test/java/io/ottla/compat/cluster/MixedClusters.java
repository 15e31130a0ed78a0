package io.ottla.compat.cluster;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Gives test classes a cluster for each selected kind of controller, Kafka's or Ottla's. The first node is the controller
 * and a broker. The second node is a broker of Kafka. The third node is a broker of Ottla. A cluster is started at
 * first use, and shared by all classes. JUnit closes the clusters when all tests have run.
 */
final class MixedClusters implements ArgumentsProvider {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(MixedClusters.class);

    /** Some batches of the tests are larger than these fetch limits. Followers must copy them all the same. */
    private static final Map<String, String> SETTINGS = Map.of(
            "replica.fetch.max.bytes", "20000",
            "replica.fetch.response.max.bytes", "50000",
            "offsets.topic.replication.factor", "3",
            "transaction.state.log.replication.factor", "3",
            "transaction.state.log.num.partitions", "1");

    @Override
    public Stream<? extends Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
        ExtensionContext.Store store = context.getRoot().getStore(NAMESPACE);
        return OwnTarget.kinds().map(controller -> {
            ProcessCluster cluster = store.computeIfAbsent(controller, MixedClusters::start, ProcessCluster.class);
            return Arguments.of(Named.of("controller " + controller, cluster));
        });
    }

    private static ProcessCluster start(TargetKind controller) {
        try {
            Path folder = TestFolders.forFixture("ottla-mixed");
            ProcessCluster cluster =
                    Clusters.growing(folder, controller, 1).set(SETTINGS).start();
            try {
                cluster.join(TargetKind.REFERENCE);
                cluster.join(TargetKind.OTTLA);
            } catch (RuntimeException | Error e) {
                cluster.close();
                throw e;
            }
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
