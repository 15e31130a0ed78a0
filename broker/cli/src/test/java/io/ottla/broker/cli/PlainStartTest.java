package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@link PlainStart} parses usual command lines as picocli does, and leaves all others to picocli. */
class PlainStartTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "start",
                "start --config server.properties",
                "start --schemas",
                "start --console --console-writes --schemas",
                "start --console --set ottla.console.listener=:1",
                "start --schemas --data /data",
                "start --set ottla.schemas.listener=:1 --schemas",
                "start --schemas --set ottla.schemas.listener=:1",
                "start --config a --environment b",
                "start --data /data --listen localhost:0",
                "start --listen [::1]:9092 --set a=b --set c=d=e --set a=f",
                "start --set listeners=A://:1,B://:2 --set empty=",
            })
    void usualCommandLinesAreParsed(String line) {
        String[] args = line.split(" ", -1);

        assertThat(PlainStart.parse(args)).contains(new CommandLineModel().parse(args));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--help",
                "--version",
                "stop",
                "start --help",
                "start --data",
                "start --data=/data",
                "start --data --config",
                "start --data a --data b",
                "start --environment a --environment b",
                "start --listen 9092",
                "start --listen localhost:65536",
                "start --port 1",
                "start --schemas 18081",
                "start --console 19405",
                "start --console --console",
                "start --schemas 18081 --data /data",
                "start --schemas --schemas",
                "start --data --schemas",
                "start --set key",
                "start --set =value",
                "start --set a=\"b",
                "start --config @file",
                "start @file x",
                "--data /data start",
            })
    void otherCommandLinesAreLeftToPicocli(String line) {
        assertThat(PlainStart.parse(line.split(" ", -1))).isEmpty();
    }

    @Test
    void theConsoleListensOnlyOnThisMachine() {
        assertThat(PlainStart.parse(
                        "start", "--set", "ottla.console.listener=localhost:7", "--set", "ottla.console.writes=all"))
                .contains(new CommandLineModel().parse("start", "--console", "7", "--console-writes"));
    }
}
