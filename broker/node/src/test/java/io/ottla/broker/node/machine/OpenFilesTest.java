package io.ottla.broker.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.ServerSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the process's limit of open files is divided between segments and connections. */
class OpenFilesTest {
    /** In {@code /proc/self/limits}, this line comes before the limit of open files. */
    private static final String BEFORE =
            "Max processes             95827                95827                processes ";

    /** Segments get one file at least, and 65536 at most. With a low limit, they leave more to the rest of the process. */
    @ParameterizedTest
    @CsvSource({
        "20000,12500",
        "2048,1280",
        "1024,576",
        "256,80",
        "1,1",
        "1048576,65536",
        "unlimited,65536",
        "18446744073709551615,65536"
    })
    void fiveEighthsOfTheFileLimitAreForSegments(String soft, int expected) {
        assertThat(OpenFiles.forSegments(List.of(BEFORE, line(soft)))).isEqualTo(expected);
    }

    /** One eighth of the files is a reserve. Segments take their share, and connections get the rest. */
    @ParameterizedTest
    @CsvSource({
        "20000,2147483647,5000",
        "20000,300,300",
        "1024,2147483647,256",
        "1,2147483647,1",
        "1048576,2147483647,851968",
        "unlimited,1000000,1000000"
    })
    void connectionsAreLimitedByTheFilesThatSegmentsLeave(String soft, int wanted, int expected) {
        assertThat(connectionsMax(wanted, List.of(BEFORE, line(soft)))).isEqualTo(expected);
    }

    @Test
    void anUnknownLimitLeavesTheConnectionsAsSet() {
        assertThat(connectionsMax(12_345, List.of(BEFORE))).isEqualTo(12_345);
    }

    private static int connectionsMax(int wanted, List<String> limits) {
        ServerSettings.Connections connections =
                new ServerSettings.Connections(wanted, 1, Map.of(), 1, -1, ServerSettings.ListenerLimits.NONE);
        return OpenFiles.limitConnections(connections, limits).max();
    }

    private static String line(String soft) {
        return "Max open files            " + soft + "                20000                files     ";
    }

    @Test
    void anUnknownLimitAllowsFewSegmentFiles() {
        assertThat(OpenFiles.forSegments(List.of(BEFORE))).isEqualTo(512);
    }
}
