package io.ottla.broker.cli;

import static io.ottla.broker.provision.Resources.AUTHORIZER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code ottla users} on a broker with SCRAM, which closes the connections of a changed user. */
@Timeout(60)
class UserFormsTest {
    @TempDir
    private static Path folder;

    private static Ottla broker;
    private static ShortFormUser admin;

    @BeforeAll
    static void start() {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "PLAINTEXT://localhost:0,SASL_PLAINTEXT://localhost:0")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .set("sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-256")
                .set("ottla.scram.disconnect.enable", "true")
                .set("authorizer.class.name", AUTHORIZER)
                .set("super.users", "User:ANONYMOUS;User:root;User:node")
                .build());
        admin = ShortFormUser.at(broker.endpoints().getFirst());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static ShortFormUser login(String name, String password) throws IOException {
        return login(broker.endpoints().getLast().toString(), "SCRAM-SHA-256", name, password);
    }

    private static ShortFormUser login(String address, String mechanism, String name, String password)
            throws IOException {
        Path settings = Files.write(
                folder.resolve(name + password),
                List.of(
                        "security.protocol=SASL_PLAINTEXT",
                        "sasl.mechanism=" + mechanism,
                        "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\""
                                + name + "\" password=\"" + password + "\";"));
        return new ShortFormUser(List.of("--bootstrap-server=" + address, "--command-config=" + settings));
    }

    @Test
    void aNewUserLogsInWithItsRightsAndItsRemovalNamesThem() throws IOException {
        admin.runWithInput(0, "users add ann --password-file -", Character.toString(0xfeff) + "secret\r\n");
        admin.run(0, "acls grant ann --manage ann-*");

        login("ann", "secret").run(0, "topics create ann-orders");
        assertThat(login("ann", "secret").run(1, "users list")).contains("you lack the right");
        assertThat(admin.run(0, "users list")).containsPattern("\nann +1 +SCRAM-SHA-256,SCRAM-SHA-512\n");
        assertThat(admin.runWithInput(1, "users add ann --password-file -", "other"))
                .contains("ann exists");

        String removal = admin.run(0, "users remove ann");
        assertThat(removal).contains("this ACL remains: allow User:ann to All on each topic that begins with ann-");
        assertThat(removal)
                .contains("the brokers close the open connections of ann")
                .doesNotContain("stay open");
        new ShortFormUser(List.of()).run(0, removal.replaceFirst("(?s).*run: ottla ([^\n]*).*", "$1"));
        assertThat(admin.run(0, "users list --json")).doesNotContain("ann");
    }

    @Test
    void theCallerChangesItsOwnPasswordAndIsRemovedOnlyByForce() throws IOException {
        admin.runWithInput(0, "users add root --password-file -", "old");

        assertThat(login("root", "old").runWithInput(0, "users password root --password-file - --force", "new"))
                .contains("for SCRAM-SHA-256 and SCRAM-SHA-512", "put the new password into your client settings");
        assertThat(login("root", "new").run(1, "users remove root")).contains("lock yourself out");
        login("root", "new").run(0, "users remove root --force");
        assertThat(admin.run(0, "users list")).doesNotContain("root");
    }

    @Test
    void aUserThatTheNodesMayUseNeedsForce() {
        admin.runWithInput(0, "users add node --password-file -", "secret");

        assertThat(admin.run(1, "users remove node")).contains("the nodes log in to each other by SCRAM");
        assertThat(admin.runWithInput(1, "users password node --password-file -", "other"))
                .contains("--force");
        assertThat(admin.runWithInput(2, "users password node --password-file - --force", "two\nlines"))
                .contains("one line");
    }

    @Test
    void aUserWhoseNameLooksLikeAPrincipalIsNotTakenForAnother() throws IOException {
        admin.runWithInput(0, "users add bob --password-file -", "secret");
        admin.run(0, "acls grant bob --read a");
        // Kafka's tool takes "User:bob" as the name itself.
        admin.runWithInput(0, "users add User:User:bob --password-file -", "stray");

        admin.runWithInput(0, "users password User:bob --password-file - --force", "other");
        login("bob", "secret").run(0, "topics list");
        admin.run(0, "users remove User:bob --force");
        login("bob", "secret").run(0, "topics list");

        assertThat(admin.run(0, "users remove User:bob")).contains("Removed the password of bob,");
    }

    @Test
    void aBrokerThatCannotBeReachedGetsANote() throws IOException {
        int port = FreePorts.pick();
        try (Ottla hidden = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "PLAINTEXT://localhost:0,SASL_PLAINTEXT://localhost:" + port)
                .set("advertised.listeners", "PLAINTEXT://localhost:0,SASL_PLAINTEXT://localhost:" + FreePorts.pick())
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .build())) {
            ShortFormUser.at(hidden.endpoints().getFirst()).runWithInput(0, "users add eve --password-file -", "first");

            assertThat(login("localhost:" + port, "SCRAM-SHA-512", "eve", "first")
                            .runWithInput(0, "users add tom --password-file -", "secret"))
                    .contains("Added the user tom, for SCRAM-SHA-256 and SCRAM-SHA-512", "could not check that broker");
        }
    }
}
