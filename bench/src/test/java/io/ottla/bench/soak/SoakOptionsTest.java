package io.ottla.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a wrong use of the command ends before any node starts. */
class SoakOptionsTest {
    @TempDir
    private Path folder;

    private static String refusal(String... arguments) {
        StringWriter errors = new StringWriter();
        assertThat(Soak.command().setErr(new PrintWriter(errors)).execute(arguments))
                .isEqualTo(2);
        return errors.toString();
    }

    @Test
    void theRefusalNamesTheCause() throws IOException {
        assertThat(refusal("--time", "120")).startsWith("--time needs a number and s, m or h");
        assertThat(refusal("--faults", "kill,cut_off", "--acks", "0")).startsWith("--acks needs all or 1");
        assertThat(refusal("--cores", "0")).startsWith("--cores needs a positive number");
        assertThat(refusal("--slowdown", "0")).startsWith("--slowdown needs a number from 1 to 4");
        assertThat(refusal("--aged", "10")).contains("--aged", "such as 300m or 10g");
        assertThat(refusal("--folder", folder.toString())).startsWith("--folder exists already");
        assertThat(refusal("--check", folder.toString())).startsWith("--check names no file");
        Path other = Files.writeString(folder.resolve("other"), "some text\n");
        assertThat(refusal("--check", other.toString())).startsWith("line 1 of the history is no event");
    }
}
