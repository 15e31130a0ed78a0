package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Java also stores an archive after a rehearsal that has failed, and the commands would only be slower. */
@Tag("full")
@Timeout(120)
class CommandRehearsalTest {
    @Test
    void eachCommandGetsItsAnswer(@TempDir Path folder) throws Exception {
        assertThat(CommandRehearsal.rehearse(folder)).isTrue();
    }
}
