package io.ottla.bench.zones;

import io.ottla.bench.startup.Launcher;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.Installation;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command. Its exit code is 0 if Ottla has met all goals, 1 if it has missed one, and 2 for a wrong use. */
@Command(name = "bench/zones", mixinStandardHelpOptions = true)
public final class Zones implements Callable<Integer> {
    /** Each zone keeps a broker after the drain. */
    private static final int BROKERS_MIN = 6;

    enum Case {
        RACKS(12, 3_000),
        PARTITIONS(6, 30_000),
        STOP(3, 30_000);

        private final int brokers;
        private final int partitions;

        Case(int brokers, int partitions) {
            this.brokers = brokers;
            this.partitions = partitions;
        }
    }

    @Option(names = "--case", description = "racks (the default), partitions or stop")
    private Case chosen = Case.RACKS;

    @Option(names = "--target", split = ",", description = "ottla (the default), reference for Kafka, or both")
    private List<TargetKind> targets = List.of(TargetKind.OTTLA);

    @Option(names = "--brokers", description = "by default 12 for racks, 6 for partitions, and 3 for stop")
    private Integer brokers;

    @Option(names = "--partitions", description = "with three replicas; by default 3000 for racks, else 30000")
    private Integer partitions;

    @Option(names = "--rate", description = "the records of 1,000 bytes in a second; ${DEFAULT-VALUE} by default")
    private int recordsPerSecond = 20;

    @Option(names = "--c1", description = "spares few cores: no optimising compiler, and one shard for Ottla")
    private boolean isC1;

    @Option(names = "--keep", description = "keeps the folder with the logs also if all goals are met")
    private boolean keepsFolder;

    private Zones() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Zones())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        brokers = Objects.requireNonNullElse(brokers, chosen.brokers);
        partitions = Objects.requireNonNullElse(partitions, chosen.partitions);
        if (brokers < (chosen == Case.RACKS ? BROKERS_MIN : Topics.REPLICAS)
                || partitions < 1
                || recordsPerSecond < 1) {
            System.err.println("bench/zones needs a partition, a rate, and 3 brokers, or 6 in the case racks");
            return CommandLine.ExitCode.USAGE;
        }
        new Launcher(Installation.ottlaHome()).prepare();
        boolean hasMissed = false;
        for (TargetKind kind : targets) {
            hasMissed |= !meetsGoals(kind) && kind == TargetKind.OTTLA;
        }
        return hasMissed ? 1 : 0;
    }

    private boolean meetsGoals(TargetKind kind) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("ottla-zones");
        System.out.printf("%n%s: %d brokers, %,d partitions, in %s%n%n", kind, brokers, partitions, folder);
        boolean isMet;
        try (Brokers cluster = new Brokers(kind, folder, brokers, isC1);
                Topics topics = new Topics(cluster.connection(), partitions);
                NumberedWrites writes = new NumberedWrites(
                        cluster.connection(), chosen == Case.STOP ? topics.sampled() : topics.partitions())) {
            Steps steps = new Steps(cluster, topics, writes);
            try {
                switch (chosen) {
                    case RACKS -> new RacksCase(cluster, topics, writes, steps).run(recordsPerSecond);
                    case PARTITIONS -> new PartitionsCase(cluster, topics, writes, steps).run(recordsPerSecond);
                    case STOP -> new StopCase(cluster, topics, writes, steps).run(recordsPerSecond);
                }
            } catch (ExecutionException | RuntimeException | AssertionError failure) {
                steps.goal("the run reaches its end", false, failure.toString());
            }
            isMet = steps.printOutcome();
        }
        if (isMet && !keepsFolder) {
            TemporaryFolders.delete(List.of(folder));
        }
        return isMet;
    }
}
