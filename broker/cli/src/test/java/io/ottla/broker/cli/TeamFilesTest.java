package io.ottla.broker.cli;

import static io.ottla.broker.provision.Resources.AUTHORIZER;
import static io.ottla.broker.provision.Resources.SCRAM;
import static io.ottla.broker.provision.Resources.secret;
import static io.ottla.broker.provision.Resources.topic;
import static io.ottla.broker.provision.Resources.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.provision.Additions;
import io.ottla.broker.provision.Resources;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.NeededMechanisms;
import io.ottla.broker.provision.plan.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A team uses its files with few rights, without its secrets, and on a single node. */
@Tag("full")
@Timeout(120)
class TeamFilesTest {
    private static final String MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final String SHOP = user(
            "shop",
            SCRAM,
            "authorization: {acls: ["
                    + "{resource: {type: topic, name: orders}, operation: All}, {resource: {type: topic, name: prices}, operation: Read}]}");
    private static final String WIDE = topic("wide", "replicas: 3, config: {min.insync.replicas: 2}");

    @TempDir
    private Path folder;

    private Ottla broker;
    private String offered = "SCRAM-SHA-256,SCRAM-SHA-512";

    private DeclaringUser start(Settings.Builder settings) {
        broker = Ottla.start(settings.temporaryData()
                .set("listeners", "PLAINTEXT://localhost:0,SASL_PLAINTEXT://localhost:0")
                .set("listener.name.sasl_plaintext.sasl.enabled.mechanisms", offered)
                .set("listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config", MODULE + ";")
                .set("listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config", MODULE + ";")
                .set("authorizer.class.name", AUTHORIZER)
                .set("super.users", "User:ANONYMOUS")
                .build());
        return DeclaringUser.at(broker);
    }

    private Settings.Builder declaring(String resources) throws IOException {
        return Settings.builder()
                .set(
                        "ottla.provision.files",
                        Files.writeString(folder.resolve("shop.yaml"), resources)
                                .toString());
    }

    @AfterEach
    void stop() {
        Optional.ofNullable(broker).ifPresent(Ottla::close);
    }

    private CommandRun exportAs(String user, String mechanism, String... options) throws IOException {
        Path login = Files.write(
                folder.resolve("client.properties"),
                List.of(
                        "security.protocol=SASL_PLAINTEXT",
                        "sasl.mechanism=" + mechanism,
                        "sasl.jaas.config=" + MODULE + " username=" + user + " password=hush;"));
        var words =
                Stream.of("export", "--bootstrap-server=" + broker.endpoints().getLast(), "--command-config=" + login);
        return CommandRun.of(
                ExportProgram::new, Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    private DeclaringUser startWithTwoUsers() throws IOException {
        String rights = "authorization: {acls: [{resource: {type: cluster}, operation: All}]}";
        DeclaringUser admin = start(declaring(user("started", SCRAM, rights) + secret("hush")));
        admin.applyWith(0, user("applied", SCRAM, rights) + secret("hush"));
        return admin;
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512"})
    void aDeclaredUserLogsInByTheMechanismOfItsListener(String mechanism) throws IOException {
        offered = mechanism;
        startWithTwoUsers();

        assertThat(List.of(exportAs("started", mechanism), exportAs("applied", mechanism)))
                .allMatch(run -> run.exitCode() == 0);
    }

    @Test
    void aChangedOrDeletedPasswordDoesNotStayValidByTheOtherMechanism() throws IOException {
        DeclaringUser admin = startWithTwoUsers();
        var changed = new ScramCredentials.Password("started", Declared.User.MECHANISM, "changed");

        admin.ask(brokers -> ScramCredentials.set(brokers, List.of(changed)));
        admin.ask(brokers -> ScramCredentials.delete(brokers, "applied", Declared.User.MECHANISM));

        assertThat(List.of(exportAs("started", "SCRAM-SHA-256"), exportAs("applied", "SCRAM-SHA-256")))
                .noneMatch(run -> run.exitCode() == 0);
    }

    @Test
    void aStartDoesNotBringBackAChangedPasswordByTheOtherMechanism() throws IOException {
        offered = "SCRAM-SHA-256";
        DeclaringUser admin = start(Settings.builder());
        var changed = new ScramCredentials.Password("shop", Declared.User.MECHANISM, "changed");
        admin.ask(brokers -> ScramCredentials.set(brokers, List.of(changed)));

        admin.ask(brokers -> new Additions(NeededMechanisms.of(Map.of()), Resources.read(SHOP + secret("hush")))
                .attempt(brokers, problem -> false));

        assertThat(admin.applyWith(0, SHOP + secret("hush"), "--check"))
                .contains("shop has no password for SCRAM-SHA-256");
    }

    @Test
    void anExportPrintsTheTeamsTopicsAndNamesWhatIsHidden() throws IOException {
        String spec = "config: {retention.ms: 5000}";
        DeclaringUser admin = start(declaring(
                SHOP + secret("hush") + topic("orders", spec) + topic("prices", spec) + topic("foreign", spec)));

        CommandRun export = exportAs("shop", "SCRAM-SHA-512");

        assertThat(export.out())
                .contains("orders", "prices")
                .containsOnlyOnce("config:")
                .doesNotContain("foreign");
        assertThat(export.err()).contains("the ACLs", "the quotas", "groups", "the settings of the topic prices");
        assertThat(export.exitCode()).isEqualTo(1);
        admin.applyWith(0, export.out(), "--check");
        admin.applyWith(0, SHOP.replace("Read", "All") + secret("hush"));
        assertThat(exportAs("shop", "SCRAM-SHA-512", "--only-topics").exitCode())
                .isZero();
    }

    @Test
    void aCheckNeedsNoPasswords() {
        DeclaringUser admin = start(Settings.builder());
        String encrypted = SHOP + secret("'ENC[AES256_GCM,data:x]'").replace("kind:", "sops: {version: 3}, kind:");

        assertThat(admin.applyWith(1, SHOP, "--check")).contains("set the password of shop");
        admin.applyWith(0, SHOP + secret("hush"));

        for (String files : List.of(SHOP, encrypted)) {
            assertThat(admin.applyWith(0, files, "--check")).contains("did not compare 1 password");
            admin.applyWith(2, files, "--dry-run");
            admin.applyWith(2, files);
        }
    }

    @Test
    void tooFewReplicasFailARunAndACheck() throws IOException {
        DeclaringUser admin = start(declaring(topic("wide", "")));

        assertThat(admin.applyWith(1, WIDE)).contains("replication factor of 1, not 3", "Nothing was changed");
        assertThat(admin.applyWith(1, WIDE, "--check"))
                .contains("replication factor of 1, not 3", "The cluster differs");
    }

    @Test
    void aStartReportsATopicThatWasNeverAsDeclared() throws IOException {
        DeclaringUser admin = start(declaring(topic("prices", "") + topic("tuned", "config: {retention.ms: 2d}")));
        Additions additions = new Additions(
                NeededMechanisms.DECLARED,
                Resources.read(topic("prices", "partitions: 6, config: {cleanup.policy: compact}")
                        + topic("tuned", "config: {retention.ms: 1d}")));

        assertThat(admin.<List<Problem>>ask(brokers -> additions.attempt(brokers, problem -> false)))
                .extracting(Problem::text)
                .containsExactly("the topic prices exists with 1 partition, not 6; cleanup.policy=delete, not compact");
    }

    @Test
    void anOptionLowersTheReplicas() {
        DeclaringUser admin = start(Settings.builder());

        assertThat(admin.applyWith(1, WIDE)).contains("--max-replicas 1");
        admin.applyWith(2, WIDE, "--max-replicas=0");
        assertThat(admin.applyWith(0, WIDE, "--max-replicas=1")).contains("replicas=1, min.insync.replicas=1");
        admin.applyWith(0, WIDE, "--max-replicas=1", "--check");
    }

    @Test
    void aSettingLowersTheReplicas() throws IOException {
        String key = "ottla.provision.max.replicas";
        assertThatThrownBy(declaring(WIDE)::build).hasMessageContaining(key + "=1");
        assertThatThrownBy(declaring(WIDE).set(key, "none")::build).hasMessageContainingAll(key, "none");

        start(declaring(WIDE).set(key, "1")).applyWith(0, WIDE, "--max-replicas=1", "--check");
    }
}
