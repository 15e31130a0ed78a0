package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A secret on a wrong command line is not repeated. */
class SecretArgumentsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--set ssl.key.password:hush",
                "--set ssl.key.password hush",
                "--set ssl.key.password=a hush",
                "--set ssl.key.password=a -hush",
                "--set ssl.key.password=a\"hush",
                "--set rsm.config.storage.aws.session.token=hush",
                "--override ssl.key.password=hush",
                "ssl.key.password=hush",
                "--data --set=ssl.key.password=hush",
                "--listen http://me:hush@localhost"
            })
    void neitherTheAnswerNorTheParserShowsIt(String arguments) {
        PrintStream usual = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            Object request = new CommandLineModel().parse(("start " + arguments).split(" ", -1));

            assertThat(request + printed.toString(UTF_8)).doesNotContain("hush");
        } finally {
            System.setErr(usual);
        }
    }
}
