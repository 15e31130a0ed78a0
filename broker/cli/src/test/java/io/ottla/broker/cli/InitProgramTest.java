package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.cli.init.EmptyData;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.text.option.profile.Profile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of {@code ottla init}. The hosts are loopback addresses wherever a check looks them up. */
@Tag("full")
class InitProgramTest {
    private static final String THREE = "--hosts 127.0.0.1,127.0.0.2,127.0.0.3";

    private InitSite site;

    @BeforeEach
    void enter(@TempDir Path folder) {
        site = new InitSite(folder);
    }

    @Test
    void secretsAreRandomAndStayWithTheirOwner(@TempDir Path elsewhere) throws Exception {
        CommandRun run = site.succeed("--hosts one,two,three");
        InitSite other = new InitSite(elsewhere);
        other.succeed("--hosts one,two,three");
        Map<String, String> files = site.files();
        List<String> ofAdmin = List.of(
                files.get("secrets/authority.pem").lines().toList().get(2),
                files.get("secrets/logins/ottla-admin").strip(),
                files.get("secrets/logins/app").strip());
        String ofNodes = files.get("one/login.properties").split("\"", -1)[3];

        assertThat(run + files.get("one/server.properties") + files.get("resources.yaml") + other.files())
                .doesNotContain(ofAdmin)
                .doesNotContain(ofNodes);
        files.keySet().removeIf(name -> !name.matches("(one|two|three)/.*"));
        assertThat(files.toString()).contains(ofNodes).doesNotContain(ofAdmin);
        try (Stream<Path> all = Files.walk(site.path(""))) {
            for (Path each : all.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                        .as("%s", each)
                        .endsWith("------");
            }
        }
    }

    @Test
    void anAddedHostIsABrokerOfTheSameCluster() throws Exception {
        site.succeed(THREE);
        Map<String, String> before = site.files();
        String clusterId = before.remove("init.properties").lines().toList().get(1);

        assertThat(site.run("--add 127.0.0.4 --json").json().toString()).contains("id=4");

        assertThat(site.files()).containsAllEntriesOf(before);
        assertThat(site.files().get("127.0.0.4/empty-data/meta.properties")).contains(clusterId, "node.id=4");
        site.checkNode("127.0.0.4");
    }

    private void edit(String host, String from, String to) throws IOException {
        Path file = site.path(host + "/server.properties");
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private Map<String, String> keysOf(String host) {
        return PropertiesFile.read(site.path(host + "/server.properties")).values();
    }

    @Test
    void anAddedHostGetsTheEditsThatAllHostsShare() throws Exception {
        site.succeed("--hosts one,two,three");
        for (String host : List.of("one", "two", "three")) {
            edit(host, "ottla.console.writes=admin", "log.flush.interval.messages=1\nssl.key.password=a\\\\b \u00fc");
            edit(host, "auto.create.topics.enable=false", "auto.create.topics.enable=true");
        }

        assertThat(site.succeed("--add four").err()).isEmpty();

        assertThat(keysOf("four"))
                .containsEntry("log.flush.interval.messages", "1")
                .containsEntry("ssl.key.password", "a\\b \u00fc")
                .containsEntry("auto.create.topics.enable", "true")
                .containsEntry("node.id", "4")
                .containsEntry("process.roles", "broker")
                .doesNotContainKey("ottla.console.writes");
    }

    @Test
    void theOnlyHostKeepsItsIdentityToItself() throws Exception {
        site.succeed("--hosts one");
        edit("one", "ottla.console.writes=admin", "ottla.metrics.listener=one:9404\nbroker.rack=a\nnum.partitions=6");

        site.succeed("--add two");

        assertThat(keysOf("two"))
                .containsEntry("num.partitions", "6")
                .containsEntry("ottla.metrics.listener", "two:9404")
                .doesNotContainKeys("broker.rack", "default.replication.factor", "min.insync.replicas");
    }

    @Test
    void anEditOfOnlySomeHostsIsNamed() throws Exception {
        site.succeed("--hosts one,two,three");
        edit("two", "ottla.console.writes=admin", "ottla.console.writes=admin\nlog.retention.hours=1");

        assertThat(site.succeed("--add four").err()).contains("log.retention.hours");
        assertThat(keysOf("four")).doesNotContainKey("log.retention.hours");
    }

    @Test
    void topicsAreNotCreatedOnFirstUse() throws Exception {
        site.succeed("--hosts one");

        assertThat(keysOf("one")).containsEntry("auto.create.topics.enable", "false");
    }

    @Test
    void aRenewalChangesOnlyTheChosenCertificateAndKeepsTheFormerOne() throws Exception {
        site.runAt(Instant.now().minus(Duration.ofDays(400)), THREE);
        assertThatThrownBy(() -> site.checkNode("127.0.0.2")).hasMessageContaining("valid only");
        Map<String, String> before = site.files();
        String former = before.remove("127.0.0.2/node.pem");

        site.succeed("--renew --hosts 127.0.0.2");

        assertThat(site.files()).containsAllEntriesOf(before).containsValue(former);
        site.checkNode("127.0.0.2");
    }

    @Test
    void anotherHostsFolderLeavesTheDataAlone() throws Exception {
        site.succeed("--hosts one,two,three");
        assertThat(site.files().get("one/server.properties")).contains("log.dirs=../ottla-data\n");

        EmptyData.moveIfNeeded(site.path("one"), Path.of("../ottla-data"));
        Map<String, String> before = site.files();
        EmptyData.moveIfNeeded(site.path("two"), Path.of("../ottla-data"));

        assertThat(site.path("one/empty-data")).doesNotExist();
        assertThat(before.get("ottla-data/meta.properties")).contains("node.id=1");
        assertThat(site.files()).isEqualTo(before);
    }

    @Test
    void theEmptyDataNeverStandsInForAnUnmountedDisk() throws Exception {
        site.succeed("--hosts one");
        Files.createDirectory(site.path("ottla-data"));
        Files.createSymbolicLink(site.path("ottla-data-link"), site.path("absent"));
        Files.createDirectory(site.path("mount"));

        for (String place : List.of("../ottla-data", "../ottla-data-link", "../mount/ottla-data", "data")) {
            assertThatThrownBy(() -> EmptyData.moveIfNeeded(site.path("one"), Path.of(place)))
                    .hasMessageContaining("is missing or empty");
        }
    }

    @Test
    void moreDaysThanApplesSystemsAcceptWorkWithOneWarning() {
        assertThat(site.succeed(THREE + " --days 1000").err())
                .containsOnlyOnce("macOS and iOS")
                .contains("more than 825 days");
        assertThat(site.succeed("--renew --days 825").err()).isEmpty();
    }

    @Test
    void anAddedHostGetsTheUnitOfTheFirstRun() throws Exception {
        site.succeed("--hosts one --service-user kafka --service-launcher /usr/bin/ottla");
        site.succeed("--add two");
        site.succeed("--add three --service-dir /srv/ottla");

        Map<String, String> files = site.files();
        assertThat(files.get("two/ottla.service"))
                .isEqualTo(files.get("one/ottla.service"))
                .contains("User=kafka\n", "WorkingDirectory=/home/kafka/ottla\n", "ExecStart=/usr/bin/ottla start");
        assertThat(files.get("three/ottla.service")).contains("User=kafka\n", "WorkingDirectory=/srv/ottla\n");
    }

    @Test
    void aSingleHostWorksWithAWarning() throws Exception {
        assertThat(site.succeed("--hosts LocalHost --port 19092").err()).contains("three hosts");
        site.checkNode("localhost");
    }

    @Test
    void aRemovedUserIsDisconnectedWithoutRepeatedLogins() throws Exception {
        site.succeed("--hosts localhost");

        assertThat(site.prepareNode("localhost"))
                .containsEntry("ottla.scram.disconnect.enable", "true")
                .allSatisfy((key, value) -> assertThat(key).doesNotContain("reauth"));
    }

    @Test
    void nothingIsOverwritten() throws Exception {
        Profile other = new Profile("prod", "elsewhere:9092", Optional.empty());
        site.profiles().change(old -> old.with(other));
        assertThat(site.refusal(THREE)).contains("the profile prod exists");
        site.succeed(THREE + " --name new");
        assertThat(site.profiles().read().profiles()).hasSize(2).contains(other);

        assertThat(site.refusal(THREE)).contains("has a cluster already");
        assertThat(site.refusal("--add four,127.0.0.2")).contains("is node 2 already");
        assertThat(site.refusal("--add four,secrets")).contains("is taken");
        Files.writeString(site.path("init.properties"), "hosts=one");
        assertThat(site.refusal("--add four")).contains("is damaged");
        Files.createDirectory(site.path(".draft"));
        assertThat(site.refusal("--renew")).contains("another run");
        Files.delete(site.path("init.properties"));
        assertThat(site.refusal(THREE + " --name new")).contains("empty folder");
    }

    @Test
    void withoutAPlaceForProfilesTheNextStepsNameTheSettings() throws Exception {
        Files.createFile(site.folder().resolve("config"));
        assertThat(site.succeed(THREE).out()).contains("--command-config").doesNotContain("--profile");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --json                  | name the hosts
        --hosts one,,three      | is not a host
        --hosts one:9092        | no port
        --hosts ../one          | is not a host
        --hosts kafka_1         | is not a host
        --hosts 10.0.0.256      | is not a host
        --hosts one,ONE         | is node 1 already
        --hosts one,secrets     | is taken
        --hosts one --port 9404 | console
        --hosts one --days 0    | from 1 to
        --hosts one --add two   | exclude each other
        --renew                 | is no folder of
        --hosts one --service-user a%b     | is not the name of a user
        --hosts one --service-dir ottla    | absolute path
        --hosts one --service-dir /a/../b  | absolute path
        """)
    void aMistakeIsNamed(String options, String message) throws Exception {
        assertThat(site.refusal(options)).contains(message);
    }

    @Test
    void theControllersLieInThreeRacksAndAnAddedHostNeedsARack() throws Exception {
        assertThat(site.refusal("--hosts one,two --racks a")).contains("one name for each host");
        assertThat(site.refusal("--hosts one --racks a=b")).contains("not the name of a rack");
        assertThat(site.succeed("--hosts a1,a2,b1,b2,c1 --racks a,a,b,b,c").err())
                .isEmpty();

        assertThat(site.refusal("--add c2")).contains("racks a, b, c; give --racks");
        assertThat(site.run("--add c2 --racks c --json").json().toString()).contains("rack=c");

        for (String host : List.of("a1", "a2", "b1", "b2", "c1", "c2")) {
            assertThat(site.files().get(host + "/server.properties").lines())
                    .contains(
                            "broker.rack=" + host.charAt(0),
                            "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector",
                            "process.roles=broker" + (host.endsWith("1") ? ",controller" : ""),
                            "controller.quorum.bootstrap.servers=a1:9093,b1:9093,c1:9093");
        }
    }

    @Test
    void racksThatDifferOnlyInCaseAreRefused() throws Exception {
        assertThat(site.refusal(THREE + " --racks a,b,A")).contains("'a' and 'A' would be two racks");
        site.succeed(THREE + " --racks A,B,C");

        assertThat(site.refusal("--add four --racks b")).contains("'B' and 'b' would be two racks");
    }

    @Test
    void twoRacksWorkWithAWarning() {
        assertThat(site.succeed(THREE + " --racks a,b,b").err()).contains("three racks");
    }
}
