package io.ottla.bench.schemas;

import io.ottla.bench.startup.Launcher;
import io.ottla.bench.startup.Measurement;
import io.ottla.bench.startup.OneStart;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.Installation;
import io.ottla.compat.process.OttlaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the parts of the benchmark, and prints a table for each. */
@Command(
        name = "bench/schemas",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures the costs of the schema registry, and prints the medians of the rounds.")
public final class SchemaCosts implements Callable<Integer> {
    enum Part {
        VERSIONS,
        VALIDATION,
        SEARCH,
        OFF
    }

    @Option(names = "--parts", split = ",", description = "some of ${COMPLETION-CANDIDATES}")
    List<Part> parts = List.of(Part.values());

    @Option(names = "--rounds", description = "the rounds of each measurement", defaultValue = "3")
    int rounds;

    @Option(names = "--versions", split = ",", description = "the sizes to compare with an empty registry")
    List<Integer> versions = List.of(10_000, 100_000);

    @Option(names = "--seconds", description = "of each load, and of idling before memory is read", defaultValue = "3")
    double seconds;

    @Option(names = "--heap", description = "OTTLA_HEAP for the part VERSIONS, if not the launcher's default")
    String heap = "";

    @Option(names = "--former", description = "another unpacked distribution, which the part OFF compares with")
    Path former;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SchemaCosts())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        new Launcher(Installation.ottlaHome()).prepare();
        Duration time = Duration.ofMillis((long) (seconds * 1_000));
        for (Part part : parts) {
            // If the part fails, its folder stays for inspection.
            Path folder = Files.createTempDirectory("ottla-bench");
            Table table = switch (part) {
                case VERSIONS -> new FullRegistry(folder, heap, time).measure(versions, rounds);
                case VALIDATION -> new ValidatedLoad(folder, seconds).measure(rounds);
                case SEARCH -> new SearchedTopic(folder, seconds).measure(rounds);
                case OFF -> startsWithoutRegistry(time);
            };
            TemporaryFolders.delete(List.of(folder));
            System.out.println(table);
        }
        return 0;
    }

    private Table startsWithoutRegistry(Duration idle) throws IOException, InterruptedException {
        Map<String, Path> homes = new LinkedHashMap<>();
        if (former != null) {
            new Launcher(former.toAbsolutePath()).prepare();
            homes.put("former", former.toAbsolutePath());
        }
        homes.put("this", Installation.ottlaHome());
        Table table = new Table("distribution, without the listener", Table.Comparison.RATIO);
        for (Path home : homes.values()) {
            // This start warms up the page cache and this program.
            Measurement unused = new OneStart(Duration.ZERO).of(settings -> new OttlaProcess(settings, home));
        }
        for (int round = 0; round < rounds; round++) {
            for (Map.Entry<String, Path> home : homes.entrySet()) {
                Measurement start = new OneStart(idle).of(settings -> new OttlaProcess(settings, home.getValue()));
                table.add(home.getKey(), "start to first record, ms", start.firstRecordMs());
                table.add(home.getKey(), "idle memory, MiB", start.idleMib());
            }
        }
        return table;
    }
}
