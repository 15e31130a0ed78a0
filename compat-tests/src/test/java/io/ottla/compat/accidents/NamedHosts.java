package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.Networks;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import io.ottla.testkit.OwnNetwork;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Four hosts, each with a network namespace and a home folder, and the shell of their administrator. */
final class NamedHosts implements AutoCloseable {
    static final List<String> NAMES = List.of("one", "two", "three", "four");
    static final Path LIBRDKAFKA = Path.of(
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache"), "ottla/librdkafka/lib");

    private static final String FUNCTIONS = """
        scp() { cp $(echo "$*" | sed -E 's,([a-z]+):,hosts/\\1/,'); }
        kcat() { env LD_LIBRARY_PATH='%s' kcat "$@"; }
        """.formatted(LIBRDKAFKA);

    private final Terminal terminal;
    private final Networks networks;
    private final Map<String, Process> shells = new TreeMap<>();

    NamedHosts(Terminal terminal) throws IOException {
        OwnNetwork.require();
        this.terminal = terminal;
        type("mount --no-mtab -t tmpfs none /run");
        networks = Networks.of(NAMES.size());
        List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
        for (String host : NAMES) {
            lines.add(network(host).address() + " " + host);
            Files.createDirectories(home(host));
        }
        Files.write(terminal.home().resolve("names"), lines);
        type("mount --no-mtab --bind names /etc/hosts");
    }

    private BrokerNetwork network(String host) {
        return networks.ofNode(NAMES.indexOf(host) + 1);
    }

    private Path home(String host) {
        return terminal.home().resolve("hosts").resolve(host);
    }

    ToolResult run(String script) {
        return terminal.run(FUNCTIONS + "set -e; cd '" + terminal.home() + "'\n" + script);
    }

    /** Returns the output of a script that must succeed. */
    String type(String script) {
        ToolResult result = run(script);
        assertThat(result.exitCode()).as("%s%n%s", script, result).isZero();
        return result.text();
    }

    /** Runs a line that ends with the start of a node. */
    void start(String host, String line) throws IOException {
        ProcessBuilder shell = new ProcessBuilder(new ArrayList<>(network(host).launcher()));
        shell.command().addAll(terminal.command(line.replace("ottla start", "exec ottla start")));
        shell.environment().put("OTTLA_OPTS", "-XX:TieredStopAtLevel=1");
        shells.put(
                host,
                shell.directory(home(host).toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(home(host).resolve("log").toFile())
                        .start());
    }

    void awaitReady(String host) {
        Await.until(() -> !shells.get(host).isAlive() || log(host).contains("console at https"));
        assertThat(shells.get(host).isAlive()).as("%s runs", host).isTrue();
    }

    String log(String host) throws IOException {
        return new String(Files.readAllBytes(home(host).resolve("log")), StandardCharsets.UTF_8);
    }

    void kill(String host) {
        shells.get(host).destroyForcibly().onExit().join();
    }

    @Override
    public void close() throws IOException {
        for (String host : shells.keySet()) {
            System.out.println("--- " + host + "\n" + log(host));
        }
        shells.keySet().forEach(this::kill);
        networks.close();
    }
}
