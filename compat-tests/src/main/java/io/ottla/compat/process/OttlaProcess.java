package io.ottla.compat.process;

import io.ottla.testkit.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * Ottla, started from its packaged distribution as a user would. For use by one thread.
 *
 * <p>It has Kafka's defaults, since the same tests run on Kafka. {@code -Dcompat.defaults=ottla} gives all brokers
 * Ottla's own, and a test of those sets {@link #DEFAULTS_KEY}.
 */
public final class OttlaProcess extends BrokerProcess {
    public static final String DEFAULTS_KEY = "ottla.defaults";
    public static final String DEFAULTS_PROPERTY = "compat.defaults";

    private final Path home;
    private final List<String> javaOptions;
    private Path propertiesFile;

    /** @param home the unpacked distribution */
    public OttlaProcess(TargetSettings settings, Path home) {
        this(settings, home, optionsOfTests(settings));
    }

    /** @param javaOptions replace the options that the JVMs of tests get */
    public OttlaProcess(TargetSettings settings, Path home, List<String> javaOptions) {
        super(settings);
        this.home = home;
        this.javaOptions = List.copyOf(javaOptions);
    }

    @Override
    public TargetKind kind() {
        return TargetKind.OTTLA;
    }

    @Override
    public List<String> formatCommand(List<String> arguments) {
        return commandOf(home, arguments);
    }

    @Override
    void prepare() throws IOException {
        Properties properties = new Properties();
        properties.putAll(settings().properties());
        properties.putIfAbsent(
                "listeners",
                "PLAINTEXT://" + settings().host() + ":" + settings().port());
        properties.putIfAbsent("log.dirs", settings().dataFolder().toString());
        properties.putIfAbsent(DEFAULTS_KEY, System.getProperty(DEFAULTS_PROPERTY, "kafka"));
        propertiesFile = writeProperties(properties);
    }

    @Override
    List<String> command() {
        List<String> command = new ArrayList<>();
        if (!javaOptions.isEmpty()) {
            command.addAll(List.of("env", "OTTLA_OPTS=" + String.join(" ", javaOptions)));
        }
        if (!settings().ottlaHeap().isEmpty()) {
            command.addAll(List.of("env", "OTTLA_HEAP=" + settings().ottlaHeap()));
        }
        if (Files.isDirectory(settings().pluginFolder())) {
            command.addAll(List.of("env", "CLASSPATH=" + settings().pluginFolder() + "/*"));
        }
        // Run by sh, because a copied script may have lost its executable bit.
        command.addAll(
                List.of("sh", home.resolve("bin/ottla").toString(), "start", "--config", propertiesFile.toString()));
        return command;
    }

    /** The command that runs {@code bin/ottla} of a distribution with the Java of the tests. */
    static List<String> commandOf(Path home, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                home.resolve("bin/ottla").toString()));
        command.addAll(arguments);
        return command;
    }

    private static List<String> optionsOfTests(TargetSettings settings) {
        List<String> options = new ArrayList<>();
        if (Tier.hasCheapStarts()) {
            // A broker that lives for seconds would spend most of its CPU time in the second compiler.
            options.add("-XX:TieredStopAtLevel=1");
        }
        if ("2".equals(settings.properties().get("node.id"))) {
            // Each cluster has a node with many shards and loops, whatever machine runs the test.
            options.add("-XX:ActiveProcessorCount=16");
        }
        return options;
    }
}
