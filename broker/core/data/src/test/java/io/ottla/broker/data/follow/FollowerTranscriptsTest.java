package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the commands of each transcript, and compares what the follower does with the transcript's indented lines.
 * With {@code -Dottla.rewrite=true}, the test also writes the new lines into the files, for a review of the difference.
 */
class FollowerTranscriptsTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/transcripts/follower");
    private static final String INDENT = "    ";

    static List<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.filter(file -> !file.endsWith("README.txt")).sorted().toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("transcripts")
    void theFollowerDoesWhatTheTranscriptSays(Path file) throws IOException {
        String expected = Files.readString(file);
        String actual = replay(expected);
        if (Boolean.getBoolean("ottla.rewrite")) {
            Files.writeString(file, actual);
        }
        assertThat(actual).isEqualTo(expected);
    }

    private static String replay(String transcript) {
        StringBuilder replayed = new StringBuilder();
        FollowerScript script = null;
        for (String line :
                transcript.lines().filter(any -> !any.startsWith(INDENT)).toList()) {
            replayed.append(line).append('\n');
            if (line.startsWith("==")) {
                script = new FollowerScript();
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                script.run(line)
                        .forEach(
                                result -> replayed.append(INDENT).append(result).append('\n'));
            }
        }
        return replayed.toString();
    }
}
