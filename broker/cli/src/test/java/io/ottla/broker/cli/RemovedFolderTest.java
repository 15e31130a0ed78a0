package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.BrokerStartException;
import io.ottla.storage.log.StorageFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemovedFolderTest {
    @TempDir
    private Path folder;

    private StorageFailure missingFile() {
        return new StorageFailure(folder, "writing", new NoSuchFileException("checkpoint"));
    }

    @Test
    void aFolderThatHasLostItsFilesIsNamed() {
        assertThat(Main.adviceForRemovedFolder(missingFile()).orElse("")).contains(folder + " was removed");
        assertThat(Main.adviceForRemovedFolder(new BrokerStartException("none is left", missingFile())))
                .isPresent();
    }

    @Test
    void otherFailuresGetNoAdvice() throws IOException {
        assertThat(Main.adviceForRemovedFolder(new IllegalStateException())).isEmpty();
        assertThat(Main.adviceForRemovedFolder(new StorageFailure(folder, "writing", new IOException())))
                .isEmpty();
        Files.createFile(folder.resolve("meta.properties"));
        assertThat(Main.adviceForRemovedFolder(missingFile())).isEmpty();
    }
}
