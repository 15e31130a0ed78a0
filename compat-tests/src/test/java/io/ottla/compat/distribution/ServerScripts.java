package io.ottla.compat.distribution;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An installation for one test, so that its stop script finds only that test's brokers. Closing it kills them. */
record ServerScripts(Path home) implements AutoCloseable {
    static final Duration AT_MOST = Duration.ofMinutes(1);

    /** Installs the scripts, with the packaged broker and the test's Java. */
    static ServerScripts withJava(Path home) throws IOException {
        ServerScripts scripts = install(home);
        Files.createSymbolicLink(home.resolve("java"), Path.of(System.getProperty("java.home")));
        return scripts;
    }

    /** Installs the scripts, with a script of bash in place of Java. */
    static ServerScripts withStandIn(Path home, String commands) throws IOException {
        ServerScripts scripts = install(home);
        Path java = Files.createDirectories(home.resolve("java/bin")).resolve("java");
        Files.writeString(java, "#!/bin/bash\n" + commands).toFile().setExecutable(true);
        Files.writeString(home.resolve("java/release"), "JAVA_VERSION=\"99\"\n");
        return scripts;
    }

    private static ServerScripts install(Path home) throws IOException {
        Files.createDirectories(home.resolve("bin"));
        for (String script :
                List.of("bin/ottla", "bin/check", "bin/kafka-server-start.sh", "bin/kafka-server-stop.sh")) {
            Files.copy(Installation.ottlaHome().resolve(script), home.resolve(script));
        }
        for (String folder : List.of("bin/launcher", "lib", "tools")) {
            Files.createSymbolicLink(
                    home.resolve(folder), Installation.ottlaHome().resolve(folder));
        }
        // The scripts are called by links with other names, as in some packages of Kafka.
        Files.createSymbolicLink(home.resolve("start"), Path.of("bin/kafka-server-start.sh"));
        Files.createSymbolicLink(home.resolve("stop"), Path.of("bin/kafka-server-stop.sh"));
        return new ServerScripts(home);
    }

    /** Writes the file with the settings, and returns its path. */
    String settings(String text) throws IOException {
        return Files.writeString(home.resolve("server.properties"), text).toString();
    }

    ToolResult start(Map<String, String> variables, String... arguments) {
        return run("start", variables, arguments);
    }

    /** Runs {@code ottla start} without Kafka's script. */
    ToolResult startDirectly(Map<String, String> variables) {
        return run("bin/ottla", variables, "start");
    }

    /** Runs another command of {@code bin/ottla}. */
    ToolResult ottla(Map<String, String> variables, String... arguments) {
        return run("bin/ottla", variables, arguments);
    }

    ToolResult stop(String... arguments) {
        return run("stop", Map.of(), arguments);
    }

    /** Runs "start" or "stop" by another shell than the one in its first line. */
    ToolResult runBy(String shell, String script, String... arguments) {
        return run(List.of(shell.split(" ")), script, Map.of(), arguments);
    }

    @Override
    public void close() {
        run("stop", Map.of("SIGNAL", "KILL"));
    }

    private ToolResult run(String script, Map<String, String> variables, String... arguments) {
        return run(List.of("bash"), script, variables, arguments);
    }

    private ToolResult run(List<String> shell, String script, Map<String, String> variables, String... arguments) {
        List<String> command = new ArrayList<>(List.of("env", "-i", "PATH=" + System.getenv("PATH")));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(shell);
        command.add(home.resolve(script).toString());
        command.addAll(List.of(arguments));
        return ToolProcess.run(command, null, AT_MOST);
    }
}
