package io.ottla.broker.status.print;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Durability;
import io.ottla.broker.status.Owners;
import io.ottla.broker.status.rule.Status;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The name of a group stays text: on the screen, and for a shell that gets a printed command. */
class HostileNamesTest {
    private static final CommandLines COMMANDS = new CommandLines(List.of());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a b",
                "$(echo x)",
                "`echo x`",
                "it's",
                "\\'; echo x; '",
                "*",
                "~",
                "",
                "a\nb'$(echo x)",
                "\033[2Jä\\"
            })
    void aShellPassesTheNameOnAsItIs(String name) throws Exception {
        String command = COMMANDS.of(List.of(name)).orElseThrow();
        Process shell = new ProcessBuilder("bash").redirectErrorStream(true).start();
        try (var in = shell.getOutputStream()) {
            in.write(("ottla() { printf '%s:%s' $# \"$1\"; }\n" + command + "\n").getBytes(StandardCharsets.UTF_8));
        }

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("1:" + name);
        assertThat(command).doesNotContainPattern("\\p{Cc}");
    }

    @Test
    void theScreenGetsNoControlCodes() {
        var group = new ClusterState.Group("a\033[2J\nb" + Character.toString(0x202E), "classic", false, 1, true);
        var state = new ClusterState(
                0,
                "c",
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(group),
                List.of(),
                Durability.UNKNOWN,
                List.of(),
                Owners.NONE);

        assertThat(new StatusText(COMMANDS).lines(Status.of(state)))
                .startsWith("WARNING: Group a?[2J?b? is 1 record behind, by a minute or more")
                .allMatch(line -> line.matches("[ -~]*"));
    }
}
