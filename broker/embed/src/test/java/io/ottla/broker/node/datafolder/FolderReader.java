package io.ottla.broker.node.datafolder;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.Ottla;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * For {@link DamagedFilesTest}: a process that starts a broker on each of several folders, one after the other. Some
 * files there are read-only. Root could write to them, so the process gives up this right.
 *
 * <p>Next to each folder, the process writes a text file. The file has the content that clients found, or the reason
 * why the broker did not start.
 */
final class FolderReader {
    private static final long PATIENCE_S = 400;
    private static final String NO_PRIVILEGES = "-dac_override,-dac_read_search";

    private FolderReader() {}

    public static void main(String[] folders) throws Exception {
        for (String folder : folders) {
            Files.write(outputOf(Path.of(folder)), read(Path.of(folder)));
        }
        System.exit(0);
    }

    private static List<String> read(Path folder) {
        try (Ottla broker = Ottla.start(SmallCluster.settings(folder).build())) {
            return SmallCluster.read(broker.bootstrapServers());
        } catch (BrokerStartException refused) {
            return List.of(refused.getMessage());
        } catch (Exception | AssertionError broken) {
            return List.of(broken.toString());
        }
    }

    private static Path outputOf(Path folder) {
        return folder.resolveSibling(folder.getFileName() + ".txt");
    }

    /** Runs the process, and returns the lines of each folder's text file. */
    static List<List<String>> run(List<Path> folders) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--bounding-set", NO_PRIVILEGES, "--inh-caps", NO_PRIVILEGES));
        }
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                FolderReader.class.getName()));
        folders.forEach(folder -> command.add(folder.toString()));
        Process process = new ProcessBuilder(command).inheritIO().start();
        try {
            if (!process.waitFor(PATIENCE_S, TimeUnit.SECONDS)) {
                throw new IOException("the folders were not read within " + PATIENCE_S + " s");
            }
        } finally {
            process.destroyForcibly();
        }
        List<List<String>> found = new ArrayList<>();
        for (Path folder : folders) {
            found.add(Files.readAllLines(outputOf(folder)));
        }
        return found;
    }
}
