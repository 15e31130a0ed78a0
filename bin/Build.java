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
 * <p>The arguments are the checkout, the distribution's folder in it, the part to build, the last build that the script
 * has seen, and Maven's command line. {@code launcher/build} describes the parts and their stamps. The exit code is 0
 * after a build, 1 after a failure, and {@value #BUILT_BY_ANOTHER} if another process has built since the script looked.
 */
final class Build {
    private static final int BUILT_BY_ANOTHER = 3;
    private static final String ALL = "all";
    private static final List<String> PARTS = List.of("lib", "s3", "schemas", "demo", "tools");

    /** Matches lines such as "[INFO] Building Ottla :: wire 1.0.0 [4/8]". */
    private static final Pattern MODULE = Pattern.compile("\\[INFO] Building Ottla :: (.+) \\d\\S* +\\[(\\d+)/(\\d+)]");

    /** True if the script's own line is enough. */
    private static final boolean IS_QUIET = "yes".equals(System.getenv("OTTLA_BUILD_QUIETLY"));

    private static final String ERROR = "[ERROR] ";

    private final Path checkout;
    private final Path distribution;
    private final Path stamps;
    private final String part;
    private final String lastSeen;
    private final List<String> maven;

    private Build(List<String> arguments) {
        this.checkout = Path.of(arguments.get(0));
        this.distribution = Path.of(arguments.get(1));
        this.stamps = distribution.resolveSibling("ottla-stamps");
        this.part = arguments.get(2);
        this.lastSeen = arguments.get(3);
        this.maven = arguments.subList(4, arguments.size());
    }

    public static void main(String[] args) throws InterruptedException {
        System.exit(new Build(List.of(args)).outcome());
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
        Files.createDirectories(stamps);
        Path lock = distribution.resolveSibling("ottla.lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            FileLock free = channel.tryLock();
            if (free == null) {
                say("another 'ottla' is building in this checkout; waiting for it…");
                channel.lock();
            }
            // A needless build would empty a folder from which the other process is just starting.
            Path last = stamps.resolve("last");
            if (Files.exists(last) && !Files.readString(last).strip().equals(lastSeen)) {
                return BUILT_BY_ANOTHER;
            }
            int outcome = runMaven();
            Files.writeString(last, Instant.now().toString());
            return outcome;
        }
    }

    private Path stampOf(String name) {
        return name.equals(ALL) ? distribution.resolve("built") : stamps.resolve(name);
    }

    private void stamp(String name, FileTime time) throws IOException {
        Files.setLastModifiedTime(Files.writeString(stampOf(name), ""), time);
    }

    /** Removes the stamps of the folders that Maven will empty. The other parts stay as up to date as they are. */
    private void removeStamps() throws IOException {
        for (String each : PARTS) {
            if (part.equals(ALL) || part.equals(each)) {
                Files.deleteIfExists(stampOf(each));
            } else if (Files.exists(stampOf(ALL))) {
                stamp(each, Files.getLastModifiedTime(stampOf(ALL)));
            }
        }
        Files.deleteIfExists(stampOf(ALL));
    }

    private int runMaven() throws IOException, InterruptedException {
        removeStamps();
        // The stamp gets the time at which the build began. A source that changes during the build is newer than that.
        FileTime begun = FileTime.from(Instant.now());
        Process process = new ProcessBuilder(maven)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .start();
        Path log = distribution.resolveSibling("ottla-build.log");
        List<String> errors = follow(process, log);
        if (process.waitFor() == 0) {
            stamp(part, begun);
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
                if (module.matches() && !IS_QUIET) {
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
