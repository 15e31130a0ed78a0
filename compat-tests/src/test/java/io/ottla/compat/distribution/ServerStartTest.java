package io.ottla.compat.distribution;

import static java.nio.file.Files.getPosixFilePermissions;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.rmi.registry.LocateRegistry;
import java.util.List;
import java.util.Map;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.rmi.RMIConnector;
import javax.management.remote.rmi.RMIServer;
import org.assertj.core.util.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code kafka-server-start.sh} with the arguments and variables of service units for Kafka. */
class ServerStartTest {
    private static final String PRINT_ARGUMENTS = "printf '%s\\n' \"$@\"";
    private static final String JMX = "-Dcom.sun.management.jmxremote";

    @TempDir
    private Path folder;

    @Test
    void aUnitForKafkaRunsTheBroker() throws Exception {
        int jmxPort = FreePorts.pick();
        String address = "127.0.0.1:" + FreePorts.pick();
        Path logs = folder.resolve("my logs/kafka");
        Map<String, String> unit = Map.of(
                "LOG_DIR", logs.toString(),
                "JMX_PORT", Integer.toString(jmxPort),
                "KAFKA_HEAP_OPTS", "-Xmx128M -Xms128M",
                "KAFKA_JVM_PERFORMANCE_OPTS",
                        "-server -XX:+UseG1GC -XX:-UseBiasedLocking -XX:TieredStopAtLevel=1 -Djava.security.manager=allow",
                "KAFKA_LOG4J_OPTS", "-Dlog4j2.configurationFile=log4j2.yaml",
                "EXTRA_ARGS", "-name first -loggc");
        try (ServerScripts scripts = ServerScripts.withJava(folder.resolve("my ottla"))) {
            String settings = scripts.settings("listeners=wrong\nlog.dirs=" + folder.resolve("data"));

            ToolResult start =
                    scripts.start(unit, "-daemon", settings, "--override", "listeners=PLAINTEXT://" + address);

            assertThat(start.errors()).hasLineCount(1).contains("log4j2.yaml is not read");
            awaitStart(logs.resolve("first.out").toFile());
            assertThat(getPosixFilePermissions(logs)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
            assertThat(getPosixFilePermissions(logs.resolve("first.out")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            RMIServer server =
                    (RMIServer) LocateRegistry.getRegistry("127.0.0.1", jmxPort).lookup("jmxrmi");
            try (JMXConnector jmx = new RMIConnector(server, Map.of())) {
                jmx.connect();
                assertThat(jmx.getMBeanServerConnection().queryNames(new ObjectName("java.lang:name=G1*,*"), null))
                        .isNotEmpty();
            }
            assertThat(jvms()).contains(" kafka.Kafka " + settings + " --override ");
            assertThat(scripts.stop("-daemon", settings).exitCode()).isZero();
            assertThat(logs.resolve("server.log"))
                    .content()
                    .containsOnlyOnce("ready at " + address)
                    .contains("Ottla stopped");
            assertThat(logs.resolve("first-gc.log")).content().contains("Heap Max Capacity: 128M");
        }
    }

    /** The list in which jps and jcmd look for a main class. */
    private static String jvms() {
        List<String> jcmd = List.of(Installation.java().resolveSibling("jcmd").toString(), "-l");
        return ToolProcess.run(jcmd, null, ServerScripts.AT_MOST).text();
    }

    private static void awaitStart(File output) {
        Await.until(
                ServerScripts.AT_MOST,
                () -> "the start: " + Files.contentOf(output, StandardCharsets.UTF_8),
                () -> Files.contentOf(output, StandardCharsets.UTF_8).contains("Kafka Server started"));
    }

    @Test
    void theCauseOfAFailedStartIsInTheLogFile() throws IOException {
        ServerScripts scripts = ServerScripts.withJava(folder);

        ToolResult start = scripts.start(Map.of(), scripts.settings("num.partitions=many"));

        assertThat(start.exitCode()).isEqualTo(2);
        assertThat(folder.resolve("logs/server.log")).content().contains("ERROR", "num.partitions");
    }

    @Test
    void optionsAndOverridesReachJavaInKafkasOrder() throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);
        Map<String, String> unit = Map.of(
                "KAFKA_HEAP_OPTS", "\t-Xms2g",
                "KAFKA_GC_LOG_OPTS", "-Xlog:gc*",
                "KAFKA_OPTS", "-Da=1",
                "EXTRA_ARGS", "-loggc -javaagent:a.jar");

        String file = scripts.settings("");

        ToolResult start = scripts.start(unit, file, "--override=a=b \"c\"", "--override", "empty");

        assertThat(start.text().lines())
                .containsSequence("-Xms2g", "-Xlog:gc*", "-Da=1", "-javaagent:a.jar")
                .endsWith("kafka.Kafka", file, "--override", "a=b \"c\"", "--override", "empty=")
                .noneMatch(option -> option.startsWith("-Xmx") || option.startsWith(JMX));
    }

    @Test
    void eachSpellingOfKafkasOptionsIsTaken() throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);
        String file = scripts.settings("");

        ToolResult start = scripts.start(Map.of(), file, "-override=a=1", "--override=", "--override", "", "--");

        assertThat(start.text().lines()).endsWith(file, "--override", "a=1");
    }

    @Test
    void aSecretThatIsCutOffFromItsKeyIsNotShown() throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);
        String file = scripts.settings("");

        for (String secret : List.of("hush", "-hush", "hush==")) {
            assertThat(scripts.start(Map.of(), file, "--override", "ssl.key.password=", secret)
                            .errors())
                    .contains("[hidden]")
                    .doesNotContain("hush");
        }
    }

    @Test
    void kafkasSwitchesForDebuggersAndLogsAreTaken() throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);
        Map<String, String> unit =
                Map.of("KAFKA_DEBUG", "y", "JAVA_DEBUG_PORT", "5006", "GC_LOG_ENABLED", "true", "JMX_PORT", "9999 ");

        assertThat(scripts.start(unit, scripts.settings("")).text())
                .contains("suspend=n,address=5006", "kafkaServer-gc.log", JMX + ".port=9999");
    }

    @ParameterizedTest
    @ValueSource(strings = {"balance", "restore", "kafka-topics"})
    void aCommandTakesThePropertiesOfABrokerButNotItsPorts(String command) throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);
        String login = "-Djava.security.auth.login.config=jaas.conf";
        String trust = "-Djavax.net.ssl.trustStore=trusted.jks";
        String options = String.join(" ", "-javaagent:a.jar", login, JMX + ".port=9999", trust);

        assertThat(scripts.ottla(Map.of("KAFKA_OPTS", options), command).text())
                .contains(login, trust)
                .doesNotContain("-javaagent", JMX);
    }

    @Test
    void aToolGetsItsHeapAndTheJarsOfItsUser() throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);
        Map<String, String> variables = Map.of("KAFKA_HEAP_OPTS", "-Xms2g -Xmx2g", "CLASSPATH", "/my logins/*");

        assertThat(scripts.ottla(variables, "kafka-topics").text().lines())
                .contains("-Xmx2g")
                .doesNotContain("-Xms2g")
                .anyMatch(line -> line.contains("kafka-clients") && line.endsWith("/../my logins/*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"%s\"", " '%s'\r", "%s\r"})
    void aToolTakesVariablesAsAnEnvFileLeavesThem(String form) throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);
        Map<String, String> variables = Map.of(
                "KAFKA_HEAP_OPTS", form.formatted("-Xms2g -Xmx2g"),
                "KAFKA_OPTS", form.formatted("-Da=1 -Djava.security.manager -Db=2"));

        assertThat(scripts.ottla(variables, "kafka-topics").text()).contains("-Da=1\n-Db=2\n-Xmx2g\n");
    }

    /** Java frees the memory of large buffers by an explicit collection. */
    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_JVM_PERFORMANCE_OPTS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS"})
    void noVariableTurnsExplicitCollectionsOff(String variable) throws IOException {
        ServerScripts scripts = ServerScripts.withJava(folder);
        Map<String, String> unit =
                Map.of(variable, "-XX:+DisableExplicitGC", "KAFKA_OPTS", "-XX:+PrintFlagsFinal --dry-run");

        assertThat(scripts.start(unit, scripts.settings("")).text()).containsPattern("DisableExplicitGC += false");
    }

    @Test
    void aPortForJmxAloneServesOnlyThisMachine() throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);

        ToolResult alone = scripts.start(Map.of("JMX_PORT", "9999"), scripts.settings(""));
        ToolResult asked = scripts.start(Map.of("JMX_PORT", "9999", "OTTLA_REMOTE_JMX", "true"), scripts.settings(""));

        assertThat(alone.text()).contains(JMX + ".host=127.0.0.1", "-Djava.rmi.server.hostname=127.0.0.1");
        assertThat(asked.text()).contains(JMX + ".port=9999").doesNotContain("127.0.0.1");
    }

    @Test
    void ownOptionsForJmxKeepItsLoginsOn() throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);

        ToolResult start = scripts.start(
                Map.of("JMX_PORT", "9999", "KAFKA_JMX_OPTS", JMX + ".password.file=users"), scripts.settings(""));

        assertThat(start.text())
                .contains(JMX + ".port=9999", "password.file=users")
                .doesNotContain("authenticate=false", "ssl=false");
    }

    @Test
    void ottlaStartOpensThePortForJmxOnlyOnRequest() throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);

        ToolResult unasked = scripts.startDirectly(Map.of("JMX_PORT", "9999"));
        ToolResult asked = scripts.startDirectly(
                Map.of("OTTLA_REMOTE_JMX", "true", "KAFKA_JMX_PORT", "9999", "KAFKA_JMX_HOSTNAME", "localhost"));

        assertThat(unasked.text()).doesNotContain(JMX);
        assertThat(unasked.errors()).contains("set OTTLA_REMOTE_JMX=true");
        assertThat(asked.text()).contains(JMX + ".port=9999", "server.hostname=localhost", "-Dottla.jmx=true");
        assertThat(asked.errors()).contains("opening port 9999");
    }

    @Test
    void aDaemonThatCannotBeLaunchedTellsTheCaller() throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);

        ToolResult start = scripts.start(Map.of("OTTLA_HEAP", "lots"), "-daemon", scripts.settings(""));

        assertThat(start.exitCode()).isEqualTo(2);
        assertThat(start.errors()).contains("is not a size");
    }

    @Test
    void anUnusableLogFolderStopsTheStart() throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(folder, PRINT_ARGUMENTS);
        String file = scripts.settings("");

        ToolResult start = scripts.start(Map.of("LOG_DIR", file), file);

        assertThat(start.exitCode()).isEqualTo(1);
        assertThat(start.errors()).contains("cannot write log files to " + file);
    }
}
