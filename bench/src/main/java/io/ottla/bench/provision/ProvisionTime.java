package io.ottla.bench.provision;

import io.ottla.bench.startup.Launcher;
import io.ottla.bench.startup.OneStart;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.Installation;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times whole processes on one node. A start ends with its first acknowledged record. A wrong answer ends the run. */
@Command(name = "bench/provision", mixinStandardHelpOptions = true)
public final class ProvisionTime implements Callable<Integer> {
    private static final int TOPICS = 60;
    private static final int MANY_TOPICS = 1_000;
    private static final int USERS = 200;

    private static final String TOPIC = """
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaTopic
            metadata: {name: %s}
            spec: {partitions: 3, replicas: 1, config: {retention.ms: 86400000}}
            """;

    private static final String USER = """
            --- {kind: Secret, metadata: {name: %1$s}, stringData: {password: secret-of-%1$s}}
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaUser
            metadata: {name: %1$s}
            spec:
              authentication: {type: scram-sha-512, password: {valueFrom: {secretKeyRef: {name: %1$s, key: password}}}}
              authorization: {type: simple, acls: [{resource: {type: topic, name: %1$s}, operations: [Read, Write]}]}
              quotas: {producerByteRate: 1048576}
            """;

    @Option(names = "--rounds", description = "of each case; ${DEFAULT-VALUE} by default")
    private int rounds = 3;

    @Option(
            names = "--calls",
            description = "of kafka-topics, whose median stands for each of 60; ${DEFAULT-VALUE} by default")
    private int calls = 5;

    @Option(names = "--prepared", description = "uses the class archives as they are, and makes no new ones")
    private boolean isPrepared;

    private ProvisionTime() {}

    private interface Round {
        double seconds(int index) throws IOException, InterruptedException;
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ProvisionTime()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!isPrepared) {
            new Launcher(Installation.ottlaHome()).prepare();
        }
        System.out.println("| one node, three partitions a topic | goal, s | median, s |");
        System.out.println("|---|---|---:|");
        timeStarts();
        Path folder = Files.createTempDirectory("ottla-bench");
        try {
            timeApply(Files.createDirectory(folder.resolve("ottla")));
            timeKafka(Files.createDirectory(folder.resolve("kafka")));
        } finally {
            TemporaryFolders.delete(List.of(folder));
        }
        return 0;
    }

    private void timeStarts() throws IOException, InterruptedException {
        String topics = repeated("%s:3,", "topic", TOPICS);
        print("a start", "", median(rounds, index -> start(plain -> plain)));
        print(
                "a start with 60 topics",
                "0.5 more",
                median(rounds, index -> start(plain -> plain.with("ottla.provision.topics", topics))));
    }

    private static double start(UnaryOperator<TargetSettings> settings) throws IOException, InterruptedException {
        return new OneStart(Duration.ZERO)
                        .of(plain -> TargetKind.OTTLA.create(settings.apply(plain)))
                        .firstRecordMs()
                / 1e3;
    }

    private void timeApply(Path folder) throws IOException, InterruptedException {
        TargetSettings settings = TargetSettings.in(folder)
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS");
        try (Target ottla = TargetKind.OTTLA.create(settings)) {
            ottla.start();
            Round fresh = index -> apply(ottla, repeated(TOPIC, "new" + index, TOPICS), "Made 60 changes.");
            print("`apply` of 60 new topics", "2, and 1/30 of the calls below", median(rounds, fresh));
            String many = repeated(TOPIC, "old", MANY_TOPICS) + repeated(USER, "user", USERS);
            print("`apply` of 1,000 new topics and 200 new users, once", "", apply(ottla, many, "Made 1,800 changes."));
            print(
                    "the same again, which only sets the passwords",
                    "5",
                    median(rounds, index -> apply(ottla, many, "Made 200 changes.")));
        }
    }

    private static double apply(Target broker, String resources, String verdict) throws IOException {
        Path file = Files.writeString(broker.settings().workFolder().resolve("resources.yaml"), resources);
        List<String> words = List.of("apply", "-f", file.toString(), "--bootstrap-server", broker.bootstrap());
        return seconds(Founding.BY_OTTLA.command(words), verdict);
    }

    private void timeKafka(Path folder) throws IOException, InterruptedException {
        try (Target kafka =
                TargetKind.REFERENCE.create(TargetSettings.in(folder).with(ReferenceJvm.STOCK))) {
            long startNanos = System.nanoTime();
            kafka.start();
            print("Kafka's format and start, once", "", (System.nanoTime() - startNanos) / 1e9);
            double ofCall = median(calls, index -> {
                var words = List.of(
                        "--bootstrap-server", kafka.bootstrap(), "--create", "--partitions=3", "--topic=t" + index);
                return seconds(ReferenceJvm.STOCK.tool("org.apache.kafka.tools.TopicCommand", words), "Created topic");
            });
            print("60 calls of `kafka-topics`, scaled from " + calls, "", TOPICS * ofCall);
        }
    }

    private static String repeated(String template, String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> template.formatted(prefix + "-" + index))
                .collect(Collectors.joining());
    }

    private static double seconds(List<String> command, String expected) {
        long startNanos = System.nanoTime();
        ToolResult result = ToolProcess.run(command, null, Duration.ofMinutes(2));
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        if (result.exitCode() != 0 || !result.text().contains(expected)) {
            throw new IllegalStateException("a wrong answer: " + result);
        }
        return seconds;
    }

    private static double median(int count, Round round) throws IOException, InterruptedException {
        double[] seconds = new double[count];
        for (int index = 0; index < count; index++) {
            seconds[index] = round.seconds(index);
        }
        Arrays.sort(seconds);
        return seconds[count / 2];
    }

    private static void print(String title, String goal, double seconds) {
        System.out.printf(Locale.ROOT, "| %s | %s | %.2f |%n", title, goal, seconds);
    }
}
