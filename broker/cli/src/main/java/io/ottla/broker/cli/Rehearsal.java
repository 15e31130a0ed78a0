package io.ottla.broker.cli;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.SafeDefaults;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.node.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Starts some brokers on free ports and in temporary folders, and sends them requests. At the end, the JVM stores all
 * loaded classes in an archive, which makes later starts faster. {@code bin/ottla} runs this program.
 *
 * <p>The archive gets only the classes that this program uses. So the program starts brokers in different ways: the
 * first by a command line, the second with a controller listener. With the argument {@code cluster}, the program also
 * starts a cluster, and stops the leader of a partition.
 */
public final class Rehearsal {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int NODES = 3;
    private static final String CLUSTER = "cluster";

    /** Enough for each broker to lead some. A follower then adds partitions to a fetch that is already open. */
    private static final String PARTITIONS = "12";

    private Rehearsal() {}

    public static void main(String[] args) throws IOException {
        endAfterTimeout();
        StandardOutputLogging.useForNode(args);
        System.exit(rehearse(args.length > 0 && args[0].equals(CLUSTER)));
    }

    private static int rehearse(boolean asNode) throws IOException {
        Path file = Files.createTempFile("ottla-rehearsal", ".properties");
        try {
            Files.writeString(file, "num.partitions=1\n");
            return rehearse(file, asNode);
        } finally {
            Files.delete(file);
        }
    }

    private static int rehearse(Path file, boolean asNode) throws IOException {
        Map<String, String> environment = Map.of("KAFKA_NUM_PARTITIONS", "1");
        Program program = new Program(new OnTemporaryFolder(), environment, System.out, System.err);
        String path = file.toString();
        // All options that a start can have, so that the JVM sees the code for each.
        String[] given = {
            "start",
            "--config",
            path,
            "--environment",
            path,
            "--data",
            "unused",
            "--listen",
            "localhost:9092",
            "--set",
            "node.id=1"
        };
        return switch (program.run(ProcessStart.ofThisOne(), given)) {
            case Program.Outcome.Done done -> done.exitCode();
            case Program.Outcome.Serving serving -> {
                serveOneClient(serving.broker());
                serveOneClient(new Main.EmbeddedBroker().start(openToOthers()));
                if (asNode) {
                    takeOver();
                }
                yield ExitCode.OK;
            }
        };
    }

    private static void serveOneClient(Program.Running started) throws IOException {
        try (Program.Running broker = started) {
            Endpoint endpoint = broker.endpoints().getFirst();
            RehearsalClient.use(endpoint.host(), endpoint.port());
        }
    }

    /**
     * Stops the leader of a partition while a producer writes, uses the next leader, and starts the old one again.
     * Producers wait for such a change, and would wait several times as long if the JVM first had to load the code.
     */
    private static void takeOver() throws IOException {
        try (OttlaCluster cluster = OttlaCluster.start(
                Collections.nCopies(NODES, 0),
                (id, settings) -> asInService(SettingsBridge.unwrap(settings)).set("num.partitions", PARTITIONS))) {
            int leader = useLeader(cluster);
            Endpoint leaving = cluster.broker(leader).endpoints().getFirst();
            RehearsalClient.writeUntilRefused(leaving.host(), leaving.port(), () -> cluster.stop(leader));
            useLeader(cluster);
            cluster.restart(leader);
            useLeader(cluster);
        }
    }

    private static int useLeader(OttlaCluster cluster) throws IOException {
        Endpoint any = cluster.anyBroker().endpoints().getFirst();
        return RehearsalClient.useLeader(any.host(), any.port());
    }

    /**
     * Settings with a controller listener, as in Kafka's sample file. This listener needs the code for connections
     * between nodes.
     */
    private static NodeConfig openToOthers() {
        return onTemporaryData()
                .set("listeners", "PLAINTEXT://localhost:0,CONTROLLER://localhost:0")
                .set("controller.quorum.voters", "1@localhost:0")
                .build();
    }

    private static NodeConfig.Builder onTemporaryData() {
        return asInService(NodeConfigs.builder()).listen("localhost", 0).temporaryData();
    }

    /** Temporary data implies Kafka's defaults, and the archive would then lack the code for Ottla's. */
    private static NodeConfig.Builder asInService(NodeConfig.Builder settings) {
        return settings.set(SafeDefaults.KEY, SafeDefaults.OF_OTTLA);
    }

    /** Lets the program read all its settings, but starts the broker on a free port and in a temporary folder. */
    private static final class OnTemporaryFolder implements Program.Starter {
        @Override
        public Program.Running start(NodeConfig given) {
            return new Main.EmbeddedBroker().start(onTemporaryData().build());
        }
    }

    /** Ends a rehearsal that hangs, since it runs unattended. */
    static void endAfterTimeout() {
        Thread watch = new Thread(
                () -> {
                    try {
                        TimeUnit.MILLISECONDS.sleep(PATIENCE.toMillis());
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    QueuedOutput.flushAndHalt(ExitCode.FAILED);
                },
                "patience");
        watch.setDaemon(true);
        watch.start();
    }
}
