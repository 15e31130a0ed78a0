package io.ottla.compat.process;

import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A network namespace for each node of a cluster, all on one bridge. Tests can cut a node off from the other nodes, but
 * can always reach it. Needs {@code ip}, {@code nft} and the right to use them.
 */
public final class Networks implements AutoCloseable {
    private static final Duration AT_MOST = Duration.ofSeconds(30);
    private static final String CUT = "ottla_cut";

    /**
     * From a range that is reserved for benchmarks (RFC 2544), and so should not clash with a real network. The process
     * id keeps runs on one machine apart.
     */
    private static final String PREFIX = "198.18." + ProcessHandle.current().pid() % 256 + ".";

    /** The address of the tests on the bridge. */
    private static final String OWN_ADDRESS = PREFIX + "254";

    /** The kernel deletes a namespace some time after it was told to, so no name is used twice. */
    private static final AtomicInteger CREATED = new AtomicInteger();

    private final String bridge = "ott" + ProcessHandle.current().pid() % 1_000_000 + "x" + CREATED.getAndIncrement();
    private final int count;
    private final Thread deleteAtExit = new Thread(this::deleteAll, "delete-networks");

    private Networks(int count) {
        this.count = count;
    }

    public static boolean arePermitted() {
        try (Networks one = of(1)) {
            one.cutOff(1);
            return true;
        } catch (IllegalStateException | UncheckedIOException e) {
            return false;
        }
    }

    public static Networks of(int count) {
        Networks networks = new Networks(count);
        try {
            networks.open();
            return networks;
        } catch (IllegalStateException e) {
            networks.close();
            throw e;
        }
    }

    private void open() {
        Runtime.getRuntime().addShutdownHook(deleteAtExit);
        run("ip", "link", "add", bridge, "type", "bridge");
        run("ip", "address", "add", OWN_ADDRESS + "/24", "dev", bridge);
        run("ip", "link", "set", bridge, "up");
        for (int id = 1; id <= count; id++) {
            String name = name(id);
            run("ip", "netns", "add", name);
            run("ip", "link", "add", name, "type", "veth", "peer", "name", "eth0", "netns", name);
            run("ip", "link", "set", name, "master", bridge, "up");
            run("ip", "-n", name, "address", "add", PREFIX + id + "/24", "dev", "eth0");
            run("ip", "-n", name, "link", "set", "lo", "up");
            run("ip", "-n", name, "link", "set", "eth0", "up");
        }
    }

    private String name(int id) {
        return bridge + "n" + id;
    }

    public BrokerNetwork ofNode(int id) {
        return new BrokerNetwork(PREFIX + id, List.of("ip", "netns", "exec", name(id)));
    }

    /** The bytes of all packets that the node has got from the others and from the tests, with their headers. */
    public long bytesReceived(int id) throws IOException {
        return Long.parseLong(Files.readString(Path.of("/sys/class/net", name(id), "statistics/tx_bytes"))
                .strip());
    }

    /** Drops every packet between the node and the others. */
    public void cutOff(int id) {
        inside(id, "nft", "add", "table", "ip", CUT);
        inside(id, "nft", "add", "chain", "ip", CUT, "in", "{ type filter hook input priority 0; }");
        inside(id, "nft", "add", "rule", "ip", CUT, "in", "iifname", "eth0", "ip", "saddr", "!=", OWN_ADDRESS, "drop");
        inside(id, "nft", "add", "chain", "ip", CUT, "out", "{ type filter hook output priority 0; }");
        inside(id, "nft", "add", "rule", "ip", CUT, "out", "oifname", "eth0", "ip", "daddr", "!=", OWN_ADDRESS, "drop");
    }

    /** Drops every packet from one node to another. The other direction stays open. */
    public void cut(int from, int to) {
        inside(from, "nft", "add", "table", "ip", CUT);
        inside(from, "nft", "add", "chain", "ip", CUT, "out", "{ type filter hook output priority 0; }");
        inside(from, "nft", "add", "rule", "ip", CUT, "out", "oifname", "eth0", "ip", "daddr", PREFIX + to, "drop");
    }

    /** Drops every packet from a node to one port of the others. */
    public void cutPort(int from, int port) {
        inside(from, "nft", "add", "table", "ip", CUT);
        inside(from, "nft", "add", "chain", "ip", CUT, "out", "{ type filter hook output priority 0; }");
        inside(
                from,
                "nft",
                "add",
                "rule",
                "ip",
                CUT,
                "out",
                "oifname",
                "eth0",
                "tcp",
                "dport",
                Integer.toString(port),
                "drop");
    }

    /** Drops every packet for one port of a node, also those of the tests. */
    public void block(int id, int port) {
        inside(id, "nft", "add", "table", "ip", CUT);
        inside(id, "nft", "add", "chain", "ip", CUT, "in", "{ type filter hook input priority 0; }");
        inside(id, "nft", "add", "rule", "ip", CUT, "in", "tcp", "dport", Integer.toString(port), "drop");
    }

    /** Undoes {@link #cutOff} and {@link #block} for this node, and each {@link #cut} and {@link #cutPort} from this node to another. */
    public void heal(int id) {
        // Adds the table if it is missing: the deletion of a missing table would fail.
        inside(id, "nft", "add", "table", "ip", CUT);
        inside(id, "nft", "delete", "table", "ip", CUT);
    }

    private void inside(int id, String... command) {
        run(List.of("ip", "netns", "exec", name(id)), command);
    }

    private static void run(String... command) {
        run(List.of(), command);
    }

    private static void run(List<String> launcher, String... command) {
        List<String> whole = new ArrayList<>(launcher);
        whole.addAll(List.of(command));
        ToolResult result = ToolProcess.run(whole, null, AT_MOST);
        if (result.exitCode() != 0) {
            throw new IllegalStateException(whole + ": " + result);
        }
    }

    @Override
    public void close() {
        deleteAll();
        Runtime.getRuntime().removeShutdownHook(deleteAtExit);
    }

    /** Deletes the namespaces and the bridge, as far as they exist: a start may have failed halfway. */
    private void deleteAll() {
        for (int id = 1; id <= count; id++) {
            delete("ip", "netns", "delete", name(id));
        }
        delete("ip", "link", "delete", bridge);
    }

    private static void delete(String... command) {
        ToolProcess.run(List.of(command), null, AT_MOST);
    }
}
