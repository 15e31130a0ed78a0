package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.certificate.ClusterAuthority;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests folders that {@code ottla init} of a release has written for one host, and then extended by another. The folder
 * of 1.3.0 also has racks and the options of the service, and that of 2.0.0 has other settings.
 * {@link #main} made the samples, and they are never made anew.
 * They lack the files with private keys, so each test adds a new authority. Their passwords belong to no other cluster.
 */
@Tag("full")
@Timeout(300)
class StoredInitTest {
    private static final String FOUNDER = "127.0.0.1";
    private static final String FOLDER = "FOLDER";

    private InitSite site;

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws IOException {
        InitSite site = new InitSite(Path.of(arguments[0]).toAbsolutePath());
        site.succeed("--hosts " + FOUNDER + " --port 7592 --racks north"
                + " --service-user kafka --service-dir /srv/kafka --service-launcher /usr/bin/ottla");
        site.succeed("--add 127.0.0.2 --racks south");
        String folder = site.path("").toString();
        for (var file : site.files().entrySet()) {
            if (file.getValue().contains("PRIVATE KEY")) {
                Files.delete(site.path(file.getKey()));
            } else if (file.getValue().contains(folder)) {
                Files.writeString(site.path(file.getKey()), file.getValue().replace(folder, FOLDER));
            }
        }
        StoredFolders.pack(site.path(""), Path.of(arguments[1]));
    }

    @BeforeEach
    void chooseFolder(@TempDir Path folder) {
        site = new InitSite(folder);
    }

    private void unpack(String release) throws Exception {
        StoredFolders.unpack(getClass().getResourceAsStream("/datafolder/init-" + release + ".zip"), site.path(""));
        String authority =
                ClusterAuthority.create(Instant.now(), Duration.ofDays(1)).pem();
        Files.writeString(site.path("secrets/authority.pem"), authority);
        Files.writeString(site.path("ca.pem"), authority.substring(authority.indexOf("-----BEGIN CERTIFICATE")));
    }

    @Test
    void anAddedHostJoinsTheStoredCluster() throws Exception {
        unpack("1.2.0");

        site.succeed("--add 127.0.0.3");

        assertThat(keysOf("127.0.0.3/server.properties"))
                .containsEntry("node.id", "3")
                .containsEntry("process.roles", "broker")
                .containsEntry("controller.quorum.bootstrap.servers", FOUNDER + ":7593");
        assertThat(keysOf("127.0.0.3/empty-data/meta.properties"))
                .containsEntry(
                        "cluster.id",
                        keysOf(FOUNDER + "/empty-data/meta.properties").get("cluster.id"));
        assertThat(site.path("127.0.0.3/login.properties"))
                .hasSameTextualContentAs(site.path(FOUNDER + "/login.properties"));
        assertThat(site.path("127.0.0.3/ottla.service")).content().contains("[Install]");
    }

    @Test
    void anAddedHostNeedsARackAndGetsTheStoredOptionsOfTheService() throws Exception {
        unpack("1.3.0");

        assertThat(site.refusal("--add 127.0.0.3")).contains("north, south");
        site.succeed("--add 127.0.0.3 --racks west");

        assertThat(keysOf("127.0.0.3/server.properties"))
                .containsEntry("node.id", "3")
                .containsEntry("broker.rack", "west");
        assertThat(site.path("127.0.0.3/ottla.service"))
                .content()
                .contains("User=kafka", "WorkingDirectory=/srv/kafka", "ExecStart=/usr/bin/ottla start");
    }

    /** An added host gets each setting in which the stored hosts differ from this release's template. */
    @ParameterizedTest
    @CsvSource({"1.3.0, , 1", "2.0.0, false, "})
    void anAddedHostGetsTheSettingsOfTheStoredHosts(String release, String createsTopics, String replicas)
            throws Exception {
        unpack(release);

        site.succeed("--add 127.0.0.3 --racks west");

        Map<String, String> added = keysOf("127.0.0.3/server.properties");
        assertThat(added.get("auto.create.topics.enable")).isEqualTo(createsTopics);
        assertThat(added.get("default.replication.factor")).isEqualTo(replicas);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.2.0", "1.3.0", "2.0.0"})
    void theFounderStartsAfterARenewalAndKnowsItsAdministrator(String release) throws Exception {
        unpack(release);
        site.succeed("--renew");
        site.checkNode("127.0.0.2");
        Map<String, String> server = site.prepareNode(FOUNDER);
        server.keySet().removeAll(Set.of("advertised.listeners", "controller.quorum.bootstrap.servers"));
        server.replaceAll((key, value) -> value.replaceAll(":\\d{4}\\b", ":0"));
        Map<String, Object> client = new HashMap<>();
        keysOf("admin.properties")
                .forEach((key, value) ->
                        client.put(key, value.replace(FOLDER, site.path("").toString())));

        try (Ottla node = Ottla.start(Settings.builder(server).build())) {
            client.put("bootstrap.servers", node.endpoints().getFirst().toString());
            try (Admin admin = Admin.create(client)) {
                assertThat(admin.describeUserScramCredentials().users().get()).containsExactly("ottla-admin");
                assertThat(admin.describeCluster().clusterId().get())
                        .isEqualTo(keysOf("init.properties").get("cluster.id"));
            }
        }
    }

    private Map<String, String> keysOf(String file) {
        return PropertiesFile.read(site.path(file)).values();
    }
}
