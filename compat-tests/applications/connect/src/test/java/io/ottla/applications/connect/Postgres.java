package io.ottla.applications.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Debian's PostgreSQL on a free port of the loopback address, with the user "connect". */
final class Postgres implements AutoCloseable {
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private final int port = FreePorts.pick();
    private final Path programs;
    private final String data;

    /** @param folder an empty one, in a place that the user "postgres" can reach */
    Postgres(Path folder) throws IOException {
        assertThat(VERSIONS)
                .as("PostgreSQL, which 'compat-tests/run --install' installs")
                .isDirectory();
        try (Stream<Path> versions = Files.list(VERSIONS)) {
            programs = versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
        }
        if (IS_ROOT) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        data = folder.resolve("data").toString();
        run("initdb", "--no-sync", "--auth=trust", "--username=connect", "--encoding=UTF8", "--no-locale", data);
        String settings = "-p " + port + " -h 127.0.0.1 -k '' -c wal_level=logical -c fsync=off";
        run(
                "pg_ctl",
                "start",
                "-D",
                data,
                "-l",
                folder.resolve("postgres.log").toString(),
                "-t",
                "300",
                "-o",
                settings);
    }

    int port() {
        return port;
    }

    /** The server refuses to run as root. */
    private void run(String program, String... arguments) {
        List<String> command = new ArrayList<>(IS_ROOT ? List.of("runuser", "-u", "postgres", "--") : List.of());
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        ToolResult result = ToolProcess.run(command, null, Duration.ofMinutes(5));
        assertThat(result.exitCode()).as(result::toString).isZero();
    }

    @Override
    public void close() {
        run("pg_ctl", "stop", "-D", data, "-m", "immediate");
    }
}
