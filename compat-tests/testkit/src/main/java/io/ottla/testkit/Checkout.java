package io.ottla.testkit;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the files of the project, for tests that run in the folder of any module. */
public final class Checkout {
    private Checkout() {}

    /** The project's top folder: the working directory, or the nearest folder above it that has the style's POM. */
    public static Path root() {
        Path here = Path.of("").toAbsolutePath();
        for (Path folder = here; folder != null; folder = folder.getParent()) {
            if (Files.exists(folder.resolve("pom-style.xml"))) {
                return folder;
            }
        }
        throw new IllegalStateException(here + " is outside the source tree");
    }
}
