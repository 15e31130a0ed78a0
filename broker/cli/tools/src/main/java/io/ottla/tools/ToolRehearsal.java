package io.ottla.tools;

import io.ottla.broker.text.option.profile.Profiles;
import io.ottla.tools.ToolCall.CalledBy;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Runs {@code read}, {@code write} and Kafka's most used tools once, so that the JVM can store their classes in an archive. With the archive, the tools
 * start faster. Called by {@code bin/ottla}.
 */
public final class ToolRehearsal {
    private static final String TOPIC = "tools";

    private static final String READY = "rehearsal broker: ";

    /** In place of the launcher, an empty script allows each change. */
    private static final String NO_GUARD = "/dev/null";

    private static final ToolCall READ =
            new ToolCall("read", "io.ottla.tools.read.ReadCommand", CalledBy.LONG, NO_GUARD);
    private static final ToolCall WRITE =
            new ToolCall("write", "io.ottla.tools.write.WriteCommand", CalledBy.LONG, NO_GUARD);

    /** The options that lead to the broker, as the class {@code RehearsalBroker} describes them. */
    private final List<List<String>> ways;

    private final List<Runnable> hooks = new ArrayList<>();
    private final List<Integer> exitCodes = new ArrayList<>();

    private ToolRehearsal(List<List<String>> ways) {
        this.ways = ways;
    }

    /** @param args the folder with the broker's jars */
    public static void main(String[] args) throws Throwable {
        // bin/ottla starts the tools with the same option. So the archive also gets the classes that this option needs.
        System.setProperty("javax.management.builder.initial", LateBeans.class.getName());
        Process broker = startBroker(args[0]);
        try (BufferedReader lines = broker.inputReader()) {
            new ToolRehearsal(waysIn(lines)).run();
            broker.getOutputStream().close();
            broker.waitFor();
        } finally {
            broker.destroyForcibly();
        }
        System.exit(0);
    }

    private static Process startBroker(String jars) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:-UsePerfData",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx128m",
                        "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                        "-cp",
                        Path.of(jars, "*").toString(),
                        "io.ottla.broker.cli.RehearsalBroker",
                        Files.createTempDirectory("ottla-rehearsal").toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static List<List<String>> waysIn(BufferedReader lines) throws IOException {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(READY)) {
                return Files.readAllLines(Path.of(line.substring(READY.length()))).stream()
                        .map(way -> List.of(way.split("\t", -1)))
                        .toList();
            }
            System.err.println(line);
        }
        throw new IOException("the broker has ended before it was ready");
    }

    private void run() throws Throwable {
        Exit.setExitProcedure((code, message) -> {
            exitCodes.add(code);
            throw new ToolEnded();
        });
        Exit.setShutdownHookAdder((name, hook) -> hooks.add(hook));
        run("TopicCommand", "--create", "--topic", TOPIC);
        run("TopicCommand", "--describe");
        run("TopicCommand", "--list");
        System.setIn(new ByteArrayInputStream("one\ntwo\n".getBytes(StandardCharsets.UTF_8)));
        run("ConsoleProducer", "--topic", TOPIC);
        for (List<String> way : ways) {
            System.setIn(new ByteArrayInputStream("three\n".getBytes(StandardCharsets.UTF_8)));
            // Without --plain, the command would look for a registry at a port that is not the broker's.
            run(way, WRITE, TOPIC, "--plain");
            run(way, READ, TOPIC);
        }
        run(profileOf(ways.getFirst()), READ, TOPIC, "--json", "--last", "1");
        run(
                "consumer.ConsoleConsumer",
                "--topic",
                TOPIC,
                "--from-beginning",
                "--max-messages",
                "2",
                "--timeout-ms",
                "30000",
                "--group",
                TOPIC);
        run("consumer.group.ConsumerGroupCommand", "--list");
        run("consumer.group.ConsumerGroupCommand", "--describe", "--group", TOPIC);
        run(
                "ConfigCommand",
                "--alter",
                "--entity-type",
                "topics",
                "--entity-name",
                TOPIC,
                "--add-config",
                "retention.ms=1000");
        run("ConfigCommand", "--describe", "--entity-type", "topics", "--entity-name", TOPIC);
    }

    /** Returns the option for a profile with the address of a way without security. */
    private static List<String> profileOf(List<String> way) throws IOException {
        Path file = Files.createTempFile("profiles", null);
        Files.writeString(file, "[rehearsal]\n" + way.getFirst().substring("--".length()));
        System.setProperty(Profiles.PATH_PROPERTY, file.toString());
        return List.of("--profile=rehearsal");
    }

    private void run(String tool, String... options) throws Throwable {
        String name = tool.equals("TopicCommand") ? "kafka-topics" : "kafka-tool";
        run(ways.getFirst(), new ToolCall(name, "org.apache.kafka.tools." + tool, CalledBy.SHORT, NO_GUARD), options);
    }

    /** Runs one tool as its script would, and then the tool's shutdown hooks. */
    private void run(List<String> way, ToolCall call, String... options) throws Throwable {
        List<String> arguments = new ArrayList<>(way);
        arguments.addAll(List.of(options));
        try {
            Tool.run(call, arguments);
        } catch (ToolEnded e) {
            // The first code counts: some tools catch ToolEnded, and then exit again with another code.
            if (exitCodes.isEmpty() || exitCodes.getFirst() != 0) {
                throw e;
            }
        }
        exitCodes.clear();
        hooks.forEach(Runnable::run);
        hooks.clear();
    }

    /** Thrown where a tool would end the process. */
    private static final class ToolEnded extends Error {
        private static final long serialVersionUID = 1L;
    }
}
