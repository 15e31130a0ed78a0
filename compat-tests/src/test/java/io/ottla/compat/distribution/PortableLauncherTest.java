package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher with only what macOS has: bash as sh, and programs without GNU's options. */
class PortableLauncherTest {
    /** Each program that the launcher may use, with the letters of its options. */
    private static final String PROGRAMS =
            "bash: cat: cksum: dirname: env:u grep:Eeqs head:cn locale: mkdir:p mv:f readlink: rm:fr sed:n sh: sleep: uname:mn wc:c";

    /** Notes any other option. With the variable, GNU's programs take no option after an operand. */
    private static final String GUARD = """
        #!/bin/sh
        for word; do
          case $word in --) break ;; -*[!_%s]*) echo "$0 $word" >> '%s' ;; -*) ;; *) break ;; esac
        done
        case ${0##*/} in bash | env) ;; *) export POSIXLY_CORRECT=1 ;; esac
        exec "$(PATH='%s' command -v %s)" "$@"
        """;

    private static final Pattern NEWER_THAN_BASH_3 = Pattern.compile(String.join(
            "|",
            "\\b(mapfile|readarray|coproc|compopt|BASHPID|EPOCH[A-Z]+|globstar|lastpipe|wait -n)\\b",
            "\\b(declare|local) -\\w*[Aglnu]",
            "\\$\\{\\w+(\\[.])?([,^@]|\\[-)",
            "\\[ -v |&>>|\\|&|;&|exec \\{",
            "\\bread .*-(N|t [0-9]*\\.)"));

    @TempDir
    private Path folder;

    private final Map<String, String> variables = new HashMap<>();
    private ServerScripts scripts;
    private Path refused;

    @BeforeEach
    void install() throws IOException {
        refused = Files.createFile(folder.resolve("refused"));
        for (String program : PROGRAMS.split(" ", -1)) {
            String[] parts = program.split(":", -1);
            String real = parts[0].equals("sh") ? "bash" : parts[0];
            script("usr/bin/" + parts[0], GUARD.formatted(parts[1], refused, System.getenv("PATH"), real));
        }
        variables.put("PATH", folder.resolve("usr/bin").toString());
        variables.put("XDG_CONFIG_HOME", folder.toString());
        scripts = ServerScripts.withStandIn(folder.resolve("home"), "echo \"$0 $*\"");
    }

    @AfterEach
    void noOtherOptionWasUsed() {
        assertThat(refused).content().isEmpty();
    }

    @Test
    void commandsReachJava() {
        assertThat(ottla("--profile", "a", "topics", "--list")).contains("tools.Tool --profile=a --list");
        assertThat(ottla("__complete", "--", "check")).contains("Commands __complete -- check");
    }

    @Test
    void fixedTextsNeedNoJava() {
        assertThat(ottla("help")).contains("ottla start").doesNotContain("/bin/java");
        assertThat(ottla("completion", "bash")).contains("complete -o default").doesNotContain("/bin/java");
        assertThat(ottla("check", "--wiat")).contains("--wait").doesNotContain("/bin/java");
    }

    @Test
    void kafkasScriptsFindTheirInstallation() throws IOException {
        assertThat(scripts.start(variables, scripts.settings("node.id=7")).toString())
                .contains(":7:broker,controller")
                .doesNotContain("not found");
        assertThat(scripts.runBy("PATH=" + variables.get("PATH") + " bash", "stop")
                        .text())
                .contains("No kafka server to stop");
    }

    @Test
    void classArchivesAreMadeAndUsed() throws IOException {
        Files.delete(scripts.home().resolve("tools"));
        Files.delete(scripts.home().resolve("lib"));
        script("home/lib/a.jar", "");
        script("home/java/bin/java", """
            #!/bin/sh
            for word; do case $word in -XX:AOTCacheOutput=*) echo made > "${word#*=}" ;; esac; done
            echo "$*"
            """);

        assertThat(ottla("prepare")).contains("prepared for Java 99");
        assertThat(ottla("start")).contains("-XX:AOTCache=");
    }

    @Test
    void javaIsFoundByALinkOnThePath() throws IOException {
        Path jdk = Files.move(scripts.home().resolve("java"), folder.resolve("jdk"));
        Files.createSymbolicLink(folder.resolve("usr/bin/java"), Path.of("../../jdk/bin/java"));

        assertThat(ottla("start")).contains(jdk.toRealPath() + "/bin/java ");
    }

    @Test
    void javaIsFoundBehindTheStubOfMacos() throws IOException {
        Path jdk = Files.move(scripts.home().resolve("java"), folder.resolve("jdk"));
        script("usr/bin/java", "#!/bin/sh\necho 'version \"99\"'");
        script("usr/libexec/java_home", "#!/bin/sh\necho '" + jdk + "'");

        assertThat(ottla("start")).contains(jdk + "/bin/java ");
    }

    @Test
    void noScriptHasTheSyntaxOfBash4() throws IOException {
        try (Stream<Path> files = Files.walk(Installation.ottlaHome().resolve("bin"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.toString().matches(".*\\.(zsh|fish)")) {
                    assertThat(Files.readAllLines(file))
                            .as("%s", file)
                            .filteredOn(NEWER_THAN_BASH_3.asPredicate())
                            .isEmpty();
                }
            }
        }
    }

    private String ottla(String... arguments) {
        String output = scripts.ottla(variables, arguments).toString();
        assertThat(output).doesNotContain("not found");
        return output;
    }

    private void script(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }
}
