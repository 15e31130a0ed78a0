package io.ottla.bench.soak.load;

import io.ottla.bench.soak.cluster.HttpsPort;
import io.ottla.bench.soak.cluster.SecondSite;
import java.util.List;
import java.util.stream.Stream;

/** All applications. Of two with one workload, the first keeps its client, and the second comes and goes. */
final class Workloads {
    private Workloads() {}

    static List<Application> on(
            Stage stage, List<HttpsPort> registries, List<HttpsPort> restProxies, SecondSite secondSite) {
        return Stream.of(
                        Application.pair("writer", new IdempotentWriter(stage)),
                        Application.pair("transactor", new TransactionalWriter(stage)),
                        Application.pair("classic", new GroupReader(stage, "classic")),
                        Application.pair("consumer", new GroupReader(stage, "consumer")),
                        Application.pair("worker", ShareWorker.ofJobs(stage)),
                        Application.pair("ordered", ShareWorker.keepingOrder(stage)),
                        Application.pair("copier", new Copier(stage)),
                        Application.pair("streams", new StreamsCopier(stage)),
                        Application.one("keys", new KeyWriter(stage, false)),
                        Application.one("transacted-keys", new KeyWriter(stage, true)),
                        Application.one("scanner", new KeyScanner(stage)),
                        Application.one("auditor", new Auditor(stage)),
                        Application.one("schemas", new SchemaUser(stage, registries)),
                        Application.one("http", new HttpWriter(stage, restProxies)),
                        Application.one("mirror", new MirrorReader(stage, secondSite)),
                        Application.one("backup", new BackupTaker(stage)),
                        Application.one("mover", new Mover(stage)),
                        Application.one("passing", new PassingTopics(stage)))
                .flatMap(List::stream)
                .toList();
    }
}
