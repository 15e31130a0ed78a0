package io.ottla.broker.cli.profile;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** The script {@code bin/ottla} of the checkout in which the tests run. */
public final class LauncherSource {
    public static final Path PATH = Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
            .map(folder -> folder.resolve("bin/ottla"))
            .filter(Files::exists)
            .findFirst()
            .orElseThrow();

    private LauncherSource() {}
}
