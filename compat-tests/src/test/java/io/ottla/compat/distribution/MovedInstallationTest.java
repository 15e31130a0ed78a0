package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.tool.OttlaShell;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A package is unpacked in another folder than the one in which its class archives were made. */
@Tag("full")
class MovedInstallationTest {
    private OttlaShell shell;

    @BeforeEach
    void move(@TempDir Path folder) {
        shell = new OttlaShell(folder, "");
        shell.succeeds("from=${LAUNCHER%/bin/*}; mkdir -p moved/plugins; cp -R \"$from/bin\" moved;"
                + " for part in lib tools schemas; do mkdir moved/$part; ln -s \"$from\"/$part/* moved/$part; done;"
                + " cp moved/lib/asm-*.jar own.jar");
    }

    /** JUnit would warn of each link. */
    @AfterEach
    void removeLinks() {
        shell.succeeds("rm -r moved");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sh moved/bin/ottla read --help",
                "CLASSPATH=$PWD/own.jar sh moved/bin/ottla write --help",
                "CLASSPATH='own.jar:/missing/*' sh moved/bin/ottla kafka-topics --version",
                "cp own.jar moved/plugins; sh moved/bin/ottla kafka-topics --version"
            })
    void furtherJarsLeaveTheArchiveInUse(String script) {
        assertThat(shell.succeeds("export JAVA_TOOL_OPTIONS=-Xlog:class+load; " + script)
                        .lines())
                .filteredOn(line -> line.contains(" io.ottla.tools.Tool source: "))
                .singleElement()
                .asString()
                .endsWith("shared objects file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$PWD/my jars/*", "my jars/*", "/missing:my jars/own.jar"})
    void aClassOfTheUserIsFound(String classPath) {
        var result = shell.run("mkdir 'my jars'; mv own.jar 'my jars'; : > 0.log; CLASSPATH=\"" + classPath + "\""
                + " sh moved/bin/ottla kafka-dump-log --files 0.log --value-decoder-class org.objectweb.asm.Label");

        assertThat(result.errors()).contains("ClassCastException");
    }

    /** Java also stores an archive after a rehearsal that has failed. It loads all classes of an archive at the start. */
    @Test
    void theRehearsalHasLoggedInAndReachedItsLastTool() {
        assertThat(shell.succeeds(
                                "JAVA_TOOL_OPTIONS=-Xlog:class+load sh moved/bin/ottla read --help | grep 'shared obj'")
                        .text())
                .contains(".ScramSaslClient ", ".SSLEngineImpl ", ".ConfigCommand ");
    }

    @Test
    void javaTellsWhyItRefusesAnArchive() {
        var result = shell.succeeds("archive=$(echo moved/tools/start-java-*[0-9]); head -c 100000 $archive > part;"
                + " mv part $archive; sh moved/bin/ottla kafka-topics --version");

        assertThat(result.errors()).contains("truncated");
        assertThat(result.lines()).hasSize(1);
    }

    @Test
    void theLauncherTellsOfAnOutdatedArchive() {
        var result = shell.succeeds("cp own.jar moved/tools; sh moved/bin/ottla kafka-topics --version");

        assertThat(result.errors()).contains("run 'ottla prepare'");
    }
}
