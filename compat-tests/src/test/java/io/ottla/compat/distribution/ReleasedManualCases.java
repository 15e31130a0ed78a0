package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.ottla.compat.Installation;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.distribution.ManualSample.Kind;
import io.ottla.compat.distribution.ManualSample.Step;
import io.ottla.compat.distribution.ManualShell.Job;
import io.ottla.testkit.OwnNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Types the commands of the former release's manual, and compares each exit code with that of the release.
 *
 * <p>With {@code -Dottla.record=FILE}, it takes that sample instead, and writes the exit codes into the file.
 */
class ReleasedManualCases {
    static final String UNPACKED = "ottla.unpacked";

    private static final String SAMPLE = "compat-tests/src/test/resources/distribution/manual-1.4.0.txt";

    /** Kafka's tools exit with 1 both for a wrong option and for a failure, so only the text tells them apart. */
    private static final Pattern WRONG_USE =
            Pattern.compile("(?i)not a recognized option|unrecognized argument|unknown option|unmatched argument");

    private final String recorded = System.getProperty("ottla.record");
    private final SequencedMap<Step, Job> serving = new LinkedHashMap<>();
    private final List<String> differences = new ArrayList<>();

    private ManualSample sample;
    private ManualShell shell;
    private Job last;

    @TestFactory
    Stream<DynamicTest> sections() throws IOException {
        OwnNetwork.require();
        Path unpacked = Path.of(System.getProperty(UNPACKED));
        sample = new ManualSample(Installation.root().resolve(recorded == null ? SAMPLE : recorded));
        Stream<DynamicTest> sections = sample.sections().entrySet().stream()
                .map(section -> dynamicTest(section.getKey(), () -> follow(section.getValue(), unpacked)));
        DynamicTest isComplete = dynamicTest(
                "the sample has each command of the manual",
                () -> assertThat(sample.lackedOf(unpacked)).isEmpty());
        return recorded == null ? sections : Stream.concat(Stream.of(isComplete), sections);
    }

    private void follow(List<Step> steps, Path unpacked) throws IOException, InterruptedException {
        shell = new ManualShell(unpacked, Files.createTempDirectory(unpacked.getParent(), "section"));
        differences.clear();
        try {
            for (Step step : steps) {
                take(step);
            }
        } catch (AssertionError cannotGoOn) {
            differences.add(cannotGoOn.getMessage());
        } finally {
            stopAll();
        }
        assertThat(differences).isEmpty();
    }

    private void take(Step step) throws IOException, InterruptedException {
        switch (step.kind()) {
            case RUN, PARSE -> compare(step, shell.start(step.command()));
            case SERVE -> serving.put(step, shell.start(step.command()));
            case SETUP -> requireSuccess(step, shell.start(step.command()));
            case AWAIT -> {
                new Patience(ManualShell.AT_MOST).time(() -> {
                    last = shell.start(step.command());
                    return last.exitCode() == 0
                            || serving.values().stream()
                                    .anyMatch(job -> !job.process().isAlive());
                });
                requireSuccess(step, last);
            }
            case STOP -> {
                Map.Entry<Step, Job> newest = serving.pollLastEntry();
                interrupt(newest.getKey(), newest.getValue());
                compare(newest.getKey(), newest.getValue());
            }
            case SKIP -> System.out.println("not run: " + step.command());
        }
    }

    private static void requireSuccess(Step step, Job job) throws IOException, InterruptedException {
        assertThat(job.exitCode()).as("%s%n%s", step.command(), job.printed()).isZero();
    }

    private void stopAll() throws IOException, InterruptedException {
        for (Map.Entry<Step, Job> server : serving.entrySet()) {
            interrupt(server.getKey(), server.getValue());
        }
        while (!serving.isEmpty()) {
            Map.Entry<Step, Job> server = serving.pollLastEntry();
            compare(server.getKey(), server.getValue());
        }
    }

    /** Java treats SIGTERM as it does Ctrl-C, which a build in the background ignores. */
    private void interrupt(Step step, Job job) throws IOException {
        if (!job.process().isAlive()) {
            differences.add("has ended by itself: " + step.command() + "\n" + job.printed());
        }
        job.process().destroy();
    }

    private void compare(Step step, Job job) throws IOException, InterruptedException {
        int exitCode = job.exitCode();
        String outcome = "exit code " + exitCode + ": " + step.command() + "\n" + job.printed();
        if (step.kind() == Kind.PARSE && WRONG_USE.matcher(job.printed()).find()) {
            differences.add("a wrong option, " + outcome);
        }
        if (step.exitCode().equals(Integer.toString(exitCode))) {
            return;
        }
        if (recorded == null) {
            differences.add("the release had " + step.exitCode() + ", and now " + outcome);
        } else {
            System.out.println(
                    step.kind() == Kind.SERVE ? outcome.lines().findFirst().orElseThrow() : outcome);
            sample.store(step, exitCode);
        }
    }
}
