package io.ottla.bench.way;

import io.ottla.bench.stock.Applications;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program {@code bench/way}. */
@Command(
        name = "bench/way",
        description = "Shows what a record costs three brokers, with two groups that read along.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        sortOptions = false)
public final class RecordWay implements Callable<Integer> {
    private static final int WARM_UP_RECORDS_PER_S = 1_000;

    /** After a change of the rate, the clients need a moment to find their rhythm. */
    private static final Duration LEAD_IN = Duration.ofSeconds(1);

    @Option(names = "--rate", description = "records a second")
    private int recordsPerSecond = 200;

    @Option(names = "--partitions", description = "at least 2. A consumer's session with a broker has a sixth of them")
    private int partitions = 100;

    @Option(names = "--tls", description = "encrypts the connections of clients and followers")
    private boolean hasTls;

    @Option(names = "--acls", description = "asks the authorizer, which allows everything")
    private boolean hasAcls;

    @Option(names = "--warm-up", description = "seconds at 1,000 records a second, for the JIT compilers")
    private int warmUpSeconds = 60;

    @Option(names = "--rounds", description = "the number of measurements")
    private int rounds = 7;

    @Option(names = "--seconds", description = "the length of a round")
    private int roundSeconds = 5;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new RecordWay()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path certificates = Files.createTempDirectory("ottla-bench");
        try {
            Map<String, String> ofNodes = new HashMap<>();
            Map<String, Object> ofClients = new HashMap<>();
            if (hasTls) {
                encrypt(certificates.resolve("certificates"), ofNodes, ofClients);
            }
            if (hasAcls) {
                ofNodes.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
                ofNodes.put("super.users", "User:ANONYMOUS");
            }
            try (OttlaCluster cluster =
                    OttlaCluster.start(List.of(0, 0, 0), (id, settings) -> ofNodes.forEach(settings::set))) {
                ofClients.put("bootstrap.servers", cluster.bootstrapServers());
                System.out.print(measure(ofClients).table());
            }
        } finally {
            TemporaryFolders.delete(List.of(certificates));
        }
        return 0;
    }

    private static void encrypt(Path folder, Map<String, String> ofNodes, Map<String, Object> ofClients) {
        NodeSecurity security = NodeSecurity.strictest(folder, List.of(TargetKind.OTTLA));
        ofNodes.putAll(security.ofNodes());
        ofNodes.keySet().removeIf(key -> !key.startsWith("ssl."));
        // The cluster names its listeners itself.
        ofNodes.put("listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:PLAINTEXT");
        ofNodes.put("inter.broker.listener.name", "PLAINTEXT");
        ofClients.putAll(security.ofClients());
        ofClients.keySet().removeIf(key -> !key.startsWith("ssl."));
        ofClients.put("security.protocol", "SSL");
    }

    private Rounds measure(Map<String, Object> connection) throws IOException, InterruptedException {
        try (Applications applications = Applications.withoutLogin(connection, partitions)) {
            applications.start();
            applications.send(WARM_UP_RECORDS_PER_S);
            Thread.sleep(Duration.ofSeconds(warmUpSeconds));
            applications.finish();
            applications.send(recordsPerSecond);
            Thread.sleep(LEAD_IN);
            Rounds all = new Rounds();
            for (int round = 0; round < rounds; round++) {
                measureRound(applications, all);
            }
            applications.finish();
            return all;
        }
    }

    private void measureRound(Applications applications, Rounds all) throws IOException, InterruptedException {
        BrokerThreads before = BrokerThreads.now();
        long recordsBefore = applications.acknowledged();
        var unused = applications.takeLatencyNanos();
        Thread.sleep(Duration.ofSeconds(roundSeconds));
        BrokerThreads after = BrokerThreads.now();
        long records = applications.acknowledged() - recordsBefore;
        for (BrokerThreads.Cost cost : BrokerThreads.Cost.values()) {
            all.add(cost.title(), after.since(before, cost) / records);
        }
        all.add(
                "time to the consumer, p50 in ms",
                applications.takeLatencyNanos().getValueAtPercentile(50) / 1e6);
    }
}
