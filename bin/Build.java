import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs Maven for {@code bin/ottla}, and prints a line for each module. A file lock lets only one build of a checkout
 * run at a time. The lock ends with the process. This is no shell script, because scripts lack such locks on some
 * systems.
 *
 * <p>The arguments are the checkout, the distribution's folder in it, and Maven's command line. The exit code is 0
 * after a build, 1 after a failure, and {@value #BUILT_BY_ANOTHER} if another process was building and has ended.
 */
final class Build {
    private static final int BUILT_BY_ANOTHER = 3;

    /** Matches lines such as "[INFO] Building Ottla :: wire 1.0.0 [4/8]". */
    private static final Pattern MODULE = Pattern.compile("\\[INFO] Building Ottla :: (\\S+).*\\[(\\d+)/(\\d+)]");

    private static final String ERROR = "[ERROR] ";

    private final Path checkout;
    private final Path distribution;
    private final List<String> maven;

    private Build(Path checkout, Path distribution, List<String> maven) {
        this.checkout = checkout;
        this.distribution = distribution;
        this.maven = maven;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> maven = List.of(args).subList(2, args.length);
        System.exit(new Build(Path.of(args[0]), Path.of(args[1]), maven).outcome());
    }

    private int outcome() throws InterruptedException {
        try {
            return buildAlone();
        } catch (AccessDeniedException refused) {
            say("cannot build: no permission to write " + refused.getFile()
                    + "; an earlier build may have run as "
                    + "another user. Give the checkout to this user: sudo chown -R "
                    + System.getProperty("user.name") + " " + checkout);
        } catch (IOException refused) {
            say("cannot build: " + refused.getMessage());
        }
        return 1;
    }

    private int buildAlone() throws IOException, InterruptedException {
        Files.createDirectories(distribution);
        Path lock = distribution.resolveSibling("ottla.lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            FileLock free = channel.tryLock();
            if (free == null) {
                say("another 'ottla' is building in this checkout; waiting for it…");
                channel.lock();
                return BUILT_BY_ANOTHER;
            }
            return runMaven();
        }
    }

    private int runMaven() throws IOException, InterruptedException {
        Path built = distribution.resolve("built");
        Files.deleteIfExists(built);
        // bin/ottla builds again if a source is newer than the file "built". So this file gets the time at which the
        // build began. A source that changes during the build is newer than that.
        FileTime begun = FileTime.from(Instant.now());
        Process process = new ProcessBuilder(maven)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .start();
        Path log = distribution.resolveSibling("ottla-build.log");
        List<String> errors = follow(process, log);
        if (process.waitFor() == 0) {
            Files.createFile(built);
            Files.setLastModifiedTime(built, begun);
            return 0;
        }
        say("the build failed: " + (errors.isEmpty() ? "Maven gave no reason" : errors.get(0)) + " (whole output: "
                + log + ")");
        return 1;
    }

    /** Prints the name of each module when Maven begins it. Returns Maven's errors. */
    private static List<String> follow(Process process, Path log) throws IOException {
        List<String> errors = new ArrayList<>();
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(process.getInputStream()));
                BufferedWriter copy = Files.newBufferedWriter(log)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                copy.write(line);
                copy.newLine();
                Matcher module = MODULE.matcher(line);
                if (module.matches()) {
                    say("building " + module.group(1) + " (" + module.group(2) + " of " + module.group(3) + ")");
                } else if (line.startsWith(ERROR)) {
                    errors.add(line.substring(ERROR.length()));
                }
            }
        }
        return errors;
    }

    private static void say(String text) {
        System.err.println("ottla: " + text);
    }
}
