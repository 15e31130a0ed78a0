package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalanceOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "drain, ID",
        "'drain , --apply', give the ID",
        "drain 1 two, two",
        "balance 1, unexpected argument",
        "balance --throttle 0, from 1 on",
        "balance --throttle 10M, not a number of bytes",
        "balance --keep-free 101, from 0 to 100",
        "balance --measure 20, no duration",
        "balance --measure 2d, between 1s and 1d",
        "balance --measure 1m --replicas 3, leave out --measure",
        "balance --topic one, needs --replicas"
    })
    void aWrongOptionIsNamed(String command, String message) throws InterruptedException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        assertThat(new BalanceProgram(out, out).run((command + " --bootstrap-server localhost:0").split(" ")))
                .isEqualTo(ExitCode.WRONG_USE);
        assertThat(bytes.toString(UTF_8)).contains(message);
    }
}
