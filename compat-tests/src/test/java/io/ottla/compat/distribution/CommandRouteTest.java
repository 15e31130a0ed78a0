package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which program the launcher starts. A script stands in for Java, and prints any tool's name and the arguments. */
class CommandRouteTest {
    private static final String PRINT_PROGRAM = """
        while [ "$1" != -cp ]; do
          case $1 in -Dottla.tool.name=*) printf '%s: ' "${1#*=}" ;; esac
          shift
        done
        shift 3
        echo "$@"
        """;

    @ParameterizedTest
    @CsvSource({
        "topics --list,                      kafka-topics: --list",
        "--profile qa topics --list,         kafka-topics: --profile=qa --list",
        "topics --topic create --describe,   kafka-topics: --topic create --describe",
        "groups --group --json --list,       kafka-consumer-groups: --group --json --list",
        "groups --group list --reset-offsets, kafka-consumer-groups: --group list --reset-offsets",
        "kafka-topics.sh list,               kafka-topics: list",
        "topics create a -p 2,               topics create a -p 2",
        "topics --profile qa list,           topics --profile qa list",
        "groups --list --json,               groups --list --json",
        "--profile=qa acls grant a,          acls --profile=qa grant a",
        "help remote export,                 remote export --help",
        "kafka-acl --list,                   kafka-acl --list"
    })
    void theArgumentsChooseTheProgram(String line, String expected, @TempDir Path home) throws IOException {
        ServerScripts scripts = ServerScripts.withStandIn(home, PRINT_PROGRAM);

        assertThat(scripts.ottla(Map.of(), line.split(" ", -1)).text().strip()).isEqualTo(expected);
    }
}
