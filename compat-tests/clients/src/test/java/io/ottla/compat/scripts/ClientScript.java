package io.ottla.compat.scripts;

import io.ottla.compat.Installation;
import io.ottla.compat.SecureTarget;
import io.ottla.compat.process.Target;
import io.ottla.compat.tool.ToolProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A script that tries the features of one client.
 *
 * @param suite the part of the compatibility matrix that gets the script's results
 * @param client the client's name
 * @param interpreter the program that runs the script
 * @param path the script's path within {@code compat-tests/clients}
 * @param probe arguments for the interpreter that make it fail if the client is not installed
 */
record ClientScript(String suite, String client, String interpreter, String path, List<String> probe) {
    private static final Duration PROBE_AT_MOST = Duration.ofSeconds(30);

    /**
     * Runs the script against the target, and adds the result for each feature to the compatibility matrix. Fails if a
     * feature failed, or if the script did not reach its end. Skips the test if the client is not installed.
     *
     * @param secure the broker for features that secure the connection
     * @param name the prefix of the script's topics and groups
     */
    void run(Target target, SecureTarget secure, String name) {
        ScriptCells cells = new ScriptCells(suite, client, target.kind());
        cells.assumeInstalled(isInstalled());
        cells.run(List.of(interpreter, script().toString(), target.bootstrap(), name, secure.json()));
    }

    private boolean isInstalled() {
        List<String> command =
                new ArrayList<>(List.of("env", "-C", script().getParent().toString(), interpreter));
        command.addAll(probe);
        return ToolProcess.run(command, null, PROBE_AT_MOST).exitCode() == 0;
    }

    private Path script() {
        return Installation.root().resolve("compat-tests/clients").resolve(path);
    }
}
