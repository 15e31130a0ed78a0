package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.controller.image.AutoMinInSync;
import io.ottla.storage.disk.FileDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the files and messages of {@code ottla cluster}, without starting Ottla. In a cluster of three nodes, ports
 * 29092 to 29094 are for clients, and ports 29095 to 29097 are for controllers.
 */
class LocalClusterTest {
    private static final int PORT = 29_092;
    private static final int METRICS_PORT = 29_404;
    private static final int CONSOLE_PORT = 29_414;
    private static final int SCHEMAS_PORT = 28_081;

    @TempDir
    private Path temp;

    private LocalCluster cluster(int nodes) {
        return cluster(nodes, false);
    }

    private LocalCluster cluster(int nodes, boolean isSecure) {
        Map<String, Integer> firstPorts = Map.of(
                LocalCluster.METRICS,
                METRICS_PORT,
                LocalCluster.CONSOLE,
                CONSOLE_PORT,
                SchemasOption.KEY,
                SCHEMAS_PORT);
        return new LocalCluster(
                nodes, PORT, firstPorts, temp.resolve("my cluster"), temp.resolve("launcher"), isSecure);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void otherUsersCannotEnterTheFolder() throws IOException {
        cluster(1).prepare(false);

        assertThat(Files.getPosixFilePermissions(temp.resolve("my cluster")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void inAFolderWithOtherUsesOnlyTheNodesAreClosed() throws IOException {
        var open = PosixFilePermissions.fromString("rwxr-xr-x");
        Path node = Files.createDirectories(temp.resolve("my cluster/node-1"));
        Files.setPosixFilePermissions(node, open);
        Files.setPosixFilePermissions(node.getParent(), open);

        cluster(1).prepare(false);

        assertThat(Files.getPosixFilePermissions(node.getParent())).isEqualTo(open);
        assertThat(Files.getPosixFilePermissions(node)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void consolesMakeChangesOnlyIfAskedTo() throws IOException {
        LocalCluster cluster = cluster(1);
        cluster.prepare(false);
        assertThat(cluster.nodes().getFirst().settings()).content().doesNotContain("ottla.console.writes");

        cluster.allowChanges();
        cluster.prepare(false);

        assertThat(cluster.nodes().getFirst().settings()).content().contains("ottla.console.writes=all");
    }

    @Test
    void settingsHaveAsciiDigitsInALocaleWithOtherDigits() throws IOException {
        LocalCluster cluster = cluster(1);
        Locale usual = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
        try {
            cluster.prepare(false);
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, usual);
        }

        assertThat(cluster.nodes().getFirst().settings())
                .content()
                .contains("node.id=1", "CONTROLLER://localhost:29093");
    }

    @Test
    void eachNodeKnowsAllControllersAndItsOwnFolder() throws IOException {
        LocalCluster cluster = cluster(3);
        assertThat(cluster.prepare(false)).isEqualTo(cluster.nodes());

        assertThat(cluster.addresses()).isEqualTo("localhost:29092,localhost:29093,localhost:29094");
        GivenKeys second = PropertiesFile.read(cluster.nodes().get(1).settings());
        assertThat(second.values())
                .containsEntry("node.id", "2")
                .containsEntry("listeners", "PLAINTEXT://localhost:29093,CONTROLLER://localhost:29096")
                .containsEntry("controller.quorum.voters", "1@localhost:29095,2@localhost:29096,3@localhost:29097")
                .containsEntry("ottla.metrics.listener", "localhost:29405")
                .containsEntry("ottla.console.listener", "localhost:29415")
                .containsEntry("ottla.schemas.listener", "localhost:28082");
        assertThat(cluster.schemaRegistryUrl())
                .contains("http://localhost:28081,http://localhost:28082,http://localhost:28083");
        assertThat(cluster.console(cluster.nodes().get(1))).contains("http://localhost:29415");
        assertThat(Path.of(second.values().get("log.dirs")))
                .isEqualTo(temp.resolve("my cluster/node-2/data").toAbsolutePath());
    }

    @Test
    void aPortInUseIsNamedWithItsOption() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> LocalCluster.checkPorts(SchemasOption.NAME, taken.getLocalPort(), 1))
                    .hasMessageContainingAll("port " + taken.getLocalPort() + " is in use", "with --schemas");
        }
    }

    @Test
    void theNodesHaveOttlasDefaultsForReplicas() throws IOException {
        LocalCluster cluster = cluster(1);
        cluster.prepare(false);

        NodeConfig settings = NodeConfigs.builder(
                        PropertiesFile.read(cluster.nodes().getFirst().settings()))
                .build();
        assertThat(settings.replicasFollowBrokers()).isTrue();
        assertThat(AutoMinInSync.isWanted(settings.configs().given())).isTrue();
    }

    @Test
    void aSecureClusterKeepsItsCertificates() throws IOException {
        LocalCluster cluster = cluster(3, true);
        cluster.prepare(false);
        Path client = cluster.clientSettings().orElseThrow();
        String key = Files.readString(client.resolveSibling("client.pem"));
        cluster.prepare(false);

        assertThat(client.resolveSibling("client.pem")).hasContent(key);
        assertThat(PropertiesFile.read(cluster.nodes().getFirst().settings()).values())
                .containsEntry("listeners", "SSL://localhost:29092,CONTROLLER://localhost:29095")
                .containsEntry("listener.security.protocol.map", "SSL:SSL,CONTROLLER:SSL")
                .containsEntry("ssl.client.auth", "required");
    }

    private LocalCluster clusterWithData(int nodes, int nodesWithData) throws IOException {
        LocalCluster cluster = cluster(nodes);
        for (LocalNode node : cluster.prepare(false).subList(0, nodesWithData)) {
            Files.createFile(node.data().resolve("meta.properties"));
        }
        return cluster;
    }

    @Test
    void aLostDataFolderIsReplacedOnlyOnRequest() throws IOException {
        LocalCluster cluster = clusterWithData(3, 2);

        assertThatThrownBy(() -> cluster.prepare(false))
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("node-3", "--replace-lost");
        assertThat(cluster.prepare(true)).containsExactly(cluster.nodes().getLast());
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "4, 2"})
    void lostFoldersAreReplacedEvenWithoutAMajority(int nodes, int nodesWithData) throws IOException {
        LocalCluster cluster = clusterWithData(nodes, nodesWithData);

        assertThat(cluster.prepare(true)).hasSize(nodes - nodesWithData);
    }

    @Test
    void aFurtherNodeIsNotTakenForALostOne() throws IOException {
        clusterWithData(3, 3);

        assertThatThrownBy(() -> cluster(4).prepare(true)).hasMessageContaining("start as many nodes as before");
    }

    @Test
    void aClusterIsNotStartedWithFewerNodesThanItHas() throws IOException {
        LocalCluster larger = cluster(3);
        larger.prepare(false);
        for (LocalNode node : larger.nodes()) {
            Files.createFile(node.data().resolve("meta.properties"));
        }

        assertThatThrownBy(() -> cluster(2).prepare(false))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("more than 2 nodes");
    }

    /** The second start would use other ports, and has to leave the settings as they are. */
    @Test
    void aClusterThatRunsIsNotStartedAgain() throws Exception {
        LocalCluster cluster = cluster(3);
        cluster.prepare(false);
        LocalNode second = cluster.nodes().get(1);
        Files.writeString(second.settings(), "those of the running node");
        try (AutoCloseable lock =
                new FileDisk().lock(second.data().resolve(".lock")).orElseThrow()) {
            assertThat(lock).isNotNull();
            assertThatThrownBy(() -> cluster.prepare(false))
                    .isInstanceOf(SettingsException.class)
                    .hasMessageContaining("is running; stop it");
        }

        assertThat(second.settings()).hasContent("those of the running node");
    }

    /** The first node waits for the others, as a controller does without a majority. */
    @Test
    @Timeout(60)
    void aNodeThatEndsIsNamedWhileAnotherOneWaits() throws Exception {
        LocalCluster cluster = cluster(2);
        cluster.prepare(false);
        Files.writeString(
                temp.resolve("launcher"), "case $3 in *node-1*) exec sleep 300 ;; *) echo 'disk full' ;; esac");
        try {
            assertThat(cluster.start(cluster.nodes()))
                    .contains("node 2 did not start: disk full; its log is "
                            + temp.resolve("my cluster/node-2/ottla.log"));
        } finally {
            cluster.stop();
        }
    }

    @Test
    void theLogOfANodeThatHasEndedIsKept() throws Exception {
        Path launcher = temp.resolve("launcher");
        LocalNode node = new LocalNode(1, PORT, Files.createDirectory(temp.resolve("node-1")), launcher);
        for (String message : new String[] {"disk full", "again"}) {
            Files.writeString(launcher, "echo " + message);
            node.start();
            node.process().waitFor();
            assertThat(node.failure()).contains(message);
        }

        assertThat(temp.resolve("node-1/ottla.previous.log")).hasContent("disk full");
        assertThat(temp.resolve("node-1/ottla.log")).hasContent("again");
    }

    @Test
    void theProcessIdIsInAFileOnlyWhileTheNodeRuns() throws Exception {
        Path launcher = Files.writeString(temp.resolve("launcher"), "read line");
        LocalNode node = new LocalNode(1, PORT, temp, launcher);
        node.start();
        assertThat(temp.resolve("pid")).hasContent(String.valueOf(node.process().pid()));

        node.process().destroyForcibly();
        node.awaitEnd();

        assertThat(temp.resolve("pid")).doesNotExist();
    }

    @Test
    void theReasonOfAFailedStartHasNoSecondPrefix() throws Exception {
        Path launcher = Files.writeString(temp.resolve("launcher"), "echo 'ottla: cannot start: disk full'");
        LocalNode node = new LocalNode(1, PORT, Files.createDirectory(temp.resolve("node-1")), launcher);
        node.start();
        node.process().waitFor();

        assertThat(node.failure()).contains("cannot start: disk full");
    }

    @ParameterizedTest
    @CsvSource({
        "'', java.lang.Error: outer",
        "Caused by: java.io.IOException: inner\\n\\t... 1 more\\n\\n, java.io.IOException: inner"
    })
    void aCrashIsReportedByItsRootCause(String causes, String reason) throws Exception {
        String trace = "Exception in thread \"main\" java.lang.Error: outer\\n\\tat Main.main(Main.java:1)\\n" + causes;
        Path launcher = Files.writeString(temp.resolve("launcher"), "printf '" + trace + "'");
        LocalNode node = new LocalNode(1, PORT, temp, launcher);
        node.start();
        node.awaitEnd();

        assertThat(node.failure()).contains(reason);
    }

    /** The node writes in the character set of its locale, here in ISO 8859-1. */
    @Test
    void aNodeInAFolderWithAnUmlautIsReady() throws Exception {
        Path launcher = Files.writeString(
                temp.resolve("launcher"), "printf 'Ottla 1 ready at localhost, data in M\\374ller\\n'");
        LocalNode node = new LocalNode(1, PORT, Files.createDirectory(temp.resolve("node-1")), launcher);
        node.start();
        node.process().waitFor();

        assertThat(node.isReady()).isTrue();
        assertThat(node.failure()).isEmpty();
    }

    @Test
    void aPortInUseIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = String.valueOf(taken.getLocalPort());
            assertThat(run("--nodes", "1", "--port", port)).contains("port " + port + " is in use");
        }
    }

    /** The default of three nodes needs six ports. Port 65533 is too high, because only two ports follow it. */
    @ParameterizedTest
    @CsvSource({
        "--nodes, 0, --nodes 0 is not a number from 1 to 9",
        "--nodes, 10, --nodes 10 is not a number from 1 to 9",
        "--nodes, three, three",
        "--port, 0, --port 0 is wrong",
        "--port, 65533, --port 65533 is wrong",
        "--replicas, 2, --replicas",
    })
    void aWrongOptionIsExplained(String option, String value, String message) {
        assertThat(run(option, value)).contains(message);
    }

    /** Runs the command, which must refuse its options. Returns the message. */
    private String run(String... options) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        ClusterProgram program = new ClusterProgram(
                Path.of("none"),
                InputStream.nullInputStream(),
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        String[] arguments = new String[options.length + 1];
        arguments[0] = "cluster";
        System.arraycopy(options, 0, arguments, 1, options.length);
        assertThat(program.run(arguments)).isEqualTo(ExitCode.WRONG_USE);
        return err.toString(StandardCharsets.UTF_8);
    }
}
