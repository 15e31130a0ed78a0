package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.profile.ProfileStore;
import io.ottla.broker.text.option.profile.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the steps of {@code ottla profile}, and the file that they leave. */
class ProfileProgramTest {
    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    private Path home;

    private Path file;
    private Path login;

    @BeforeEach
    void addProfile() throws IOException {
        file = home.resolve("config/ottla/profiles");
        login = Files.createFile(home.resolve("it's $(mine).properties"));
        run("add", "prod", "--bootstrap-server", "a:1, SSL://b:2", "--command-config", login.toString());
    }

    private CommandRun run(String... args) {
        return CommandRun.of(
                (out, err) -> new ProfileProgram(new ProfileStore(new Profiles(file, variables)), out, err),
                Stream.concat(Stream.of("profile"), Stream.of(args)).toArray(String[]::new));
    }

    @Test
    void theListMarksTheProfileInUse() throws Exception {
        run("add", "qa", "--bootstrap-server", "[::1]:3");
        assertThat(run("list").out()).doesNotContain("*");

        run("use", "qa");
        assertThat(run("list").out().lines()).containsExactly("  prod  a:1,b:2  " + login, "* qa    [::1]:3");

        variables.put("OTTLA_PROFILE", "prod");
        assertThat(run("list", "--json").json()).containsEntry("inUse", "prod");
        assertThat(run("use", "--none").err()).contains("OTTLA_PROFILE=prod overrides this");
    }

    @Test
    void aChangeInJsonPrintsAllProfiles() throws Exception {
        assertThat(run("use", "prod", "--json").json())
                .containsEntry(
                        "profiles",
                        List.of(Map.of(
                                "name", "prod", "bootstrapServer", "a:1,b:2", "commandConfig", login.toString())));
    }

    @Test
    void onlyTheOwnerMayReadTheFile() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        run("use", "prod");

        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aNewAddressNeitherInheritsNorDropsTheLogin() {
        CommandRun refused = run("add", "prod", "--bootstrap-server", "c:3");

        assertThat(refused.exitCode()).isEqualTo(ExitCode.WRONG_USE);
        assertThat(refused.err()).contains("has the login " + login, "--command-config again");
        assertThat(run("add", "prod", "--bootstrap-server=c:3", "--command-config=" + login)
                        .out())
                .startsWith("Replaced")
                .contains("It had a:1,b:2 and " + login);
        assertThat(file).hasContent("[prod]\nbootstrap-server = c:3\ncommand-config = " + login + "\n");
    }

    @Test
    void settingsThatWorkOnlyInOneFolderOrForSomeCommandsAreNamed() throws IOException {
        Files.writeString(login, """
                # Köln
                ssl.truststore.location=ca.pem
                ssl.keystore.location=/K\\u00f6ln/own.pem
                ssl.key.password=Käse7
                """);

        CommandRun added = run("add", "qa", "--bootstrap-server=c:3", "--command-config=" + login);

        assertThat(added.exitCode()).isZero();
        assertThat(added.err())
                .contains("ssl.truststore.location is a relative path", "beyond ASCII in ssl.key.password;")
                .doesNotContain("se7")
                .hasLineCount(2);
    }

    @Test
    void aRemovalEndsTheUseAndKeepsCommentsAndLinks() throws IOException {
        Path kept = Files.writeString(
                home.resolve("kept"), "use=a\n[a]\nbootstrap-server=a:1\n# ask Ann\n[b]\nbootstrap-server=b:1\n");
        Files.delete(file);
        Files.createSymbolicLink(file, kept);

        assertThat(run("remove", "a").out()).contains("no profile");

        assertThat(kept).hasContent("# ask Ann\n[b]\nbootstrap-server=b:1\n");
    }

    @Test
    void aReplacedProfileKeepsItsPlace() throws IOException {
        String text = "# mine\n[a]\nbootstrap-server=a:1\n\n[b]\nbootstrap-server = b:1\n[c]\nbootstrap-server=c:1\n";
        Files.writeString(file, text);

        run("add", "b", "--bootstrap-server", "b:2");

        assertThat(file).hasContent(text.replace("b:1", "b:2"));
    }

    @Test
    void aFileWithAWrongLineIsNotOverwritten() throws IOException {
        Files.writeString(file, "[a]\npassword=hush\n");

        CommandRun add = run("add", "b", "--bootstrap-server", "b:1");

        assertThat(add.err()).contains(file + ", line 2").doesNotContain("hush");
        assertThat(file).content().contains("hush");
    }

    @Test
    void aPathThatWouldBeReadAsAnotherIsRefused() throws IOException {
        for (String name : List.of("a #b", "a\nb", "a ")) {
            Path odd = Files.createFile(home.resolve(name));

            assertThat(run("add", "b", "--bootstrap-server=b:1", "--command-config=" + odd)
                            .err())
                    .contains("a plainer name")
                    .hasLineCount(1);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "use prd                                           | no profile 'prd' (did you mean prod?)",
                "remove other                                      | no profile 'other'; see",
                "use                                               | needs the name",
                "lst                                               | no step 'lst' (did you mean list?)",
                "add a                                             | add needs --bootstrap-server",
                "add a --bootstrap a:1                             | (did you mean --bootstrap-server?)",
                "ls                                                | (did you mean list?)",
                "add a]b --bootstrap-server a:1                    | a name has letters",
                "add a --bootstrap-server $(x):1                   | is not HOST:PORT",
                "add a --bootstrap-server a:1 --command-config /no | cannot read the file /no",
                "use prod --bootstrap-server a:1                   | is only for add"
            })
    void aWrongUseChangesNothing(String arguments, String message) throws IOException {
        String before = Files.readString(file);

        CommandRun run = run(arguments.split(" ", -1));

        assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG_USE);
        assertThat(run.err()).contains(message);
        assertThat(file).hasContent(before);
    }
}
