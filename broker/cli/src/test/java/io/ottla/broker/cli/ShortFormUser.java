package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.config.Endpoint;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.Stream;

/** For tests: runs the short forms with these options for the connection. */
record ShortFormUser(List<String> connection) {
    static ShortFormUser at(Endpoint listener) {
        return new ShortFormUser(List.of("--bootstrap-server=" + listener));
    }

    /** Returns all output of a command that ends with this code. Blanks separate the words of the line. */
    String run(int exitCode, String line) {
        return runWithInput(exitCode, line, "");
    }

    String runWithInput(int exitCode, String line, String input) {
        String[] words = Stream.concat(Stream.of(line.split(" ", -1)), connection.stream())
                .toArray(String[]::new);
        CommandRun run = CommandRun.of(
                (out, err) -> switch (words[0]) {
                    case "topics" -> new TopicStepsProgram(out, err);
                    case "groups" -> new GroupStepsProgram(out, err);
                    case "__guard" -> new GuardProgram(out, err);
                    case "bin" -> new BinProgram(out, err);
                    case "teams" -> new TeamsProgram(out, err);
                    case "dead-letters" -> new DeadLettersProgram(out, err);
                    case "acls" -> new AclsProgram(out, err);
                    default -> new UsersProgram(new ByteArrayInputStream(input.getBytes(UTF_8)), out, err);
                },
                words);
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(exitCode);
        return run.out() + run.err();
    }
}
