package io.ottla.compat.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the commands, options, variables and kinds of findings of the former release still exist. So do the kinds
 * of gaps, which scripts give to {@code --accept}. {@link #main} takes the list from a release's help.
 */
@Tag("long")
@Guarantee("stable-interfaces")
class ReleasedCommandsTest {
    /** The options of these are Kafka's own. */
    private static final Pattern TOOL = Pattern.compile("kafka-.*|topics|produce|consume|groups|configs");

    /** The commands whose steps have a help of their own, such as {@code ottla backup create --help}. */
    private static final Set<String> WITH_HELP_FOR_STEPS =
            Set.of("mirror", "backup", "schemas", "topics", "groups", "users", "acls");

    /** The start of a line that declares options, and not a sentence that mentions one. */
    private static final Pattern DECLARATION = Pattern.compile("(?im)^(usage:.*| {0,6}(-\\w, )?--\\S+)");

    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])(--[a-z][a-z-]*|-\\w\\b)");
    private static final Pattern VARIABLE = Pattern.compile("(?m)(?<=^  )OTTLA_\\w+");

    private static final String GAP = "gap ";

    /** Only {@link #main} reads these words, from the refusal of an unknown kind. */
    private static final Pattern KINDS_OF_GAPS = Pattern.compile("(?<=the kinds are )[a-z-]+(,\\s+[a-z-]+)*");

    /** Writes the list of the installation that {@code -Dottla.home} names to the file in the argument. */
    public static void main(String[] arguments) throws IOException {
        Set<String> names = names();
        found(
                        KINDS_OF_GAPS,
                        run("mirror", "promote", "old", "--accept", "nothing").errors())
                .flatMap(Pattern.compile(",\\s+")::splitAsStream)
                .forEach(kind -> names.add(GAP + kind));
        Files.write(Path.of(arguments[0]), names);
    }

    @Test
    void eachCommandAndOptionStillExists() throws IOException {
        Set<String> present = names();

        assertThat(released())
                .filteredOn(name -> !name.startsWith(GAP) && !present.contains(name))
                .isEmpty();
    }

    /** A command checks its options before it prints its help. The made-up kind shows that a missing kind is noticed. */
    @Test
    void eachKindOfGapIsStillAccepted() throws IOException {
        List<String> kinds = released().stream()
                .filter(name -> name.startsWith(GAP))
                .map(name -> name.substring(GAP.length()))
                .toList();

        for (String command : List.of("mirror promote old", "backup create --path=x", "backup restore --path=x")) {
            String accepting = command + " --accept " + String.join(",", kinds);
            ToolResult known = run((accepting + " --help").split(" ", -1));
            assertThat(known.exitCode()).as("%s", known).isZero();
            assertThat(run((accepting + ",made-up --help").split(" ", -1)).exitCode())
                    .isEqualTo(2);
        }
    }

    private static List<String> released() throws IOException {
        try (InputStream text = ReleasedCommandsTest.class.getResourceAsStream("/distribution/commands-1.4.0.txt")) {
            return new String(text.readAllBytes(), UTF_8).lines().toList();
        }
    }

    private static Set<String> names() {
        Set<String> names = new TreeSet<>();
        found(VARIABLE, ottla("--help")).forEach(name -> names.add("variable " + name));
        candidates("status", "--ignore").forEach(kind -> names.add("finding " + kind));
        for (String command : candidates()) {
            names.add("ottla " + command);
            boolean hasOwnOptions = !TOOL.matcher(command).matches() && !command.equals("help");
            if (hasOwnOptions) {
                names.addAll(options(command));
            }
            if (hasOwnOptions || WITH_HELP_FOR_STEPS.contains(command)) {
                for (String step : candidates(command)) {
                    names.add("ottla " + command + " " + step);
                    names.addAll(WITH_HELP_FOR_STEPS.contains(command) ? options(command + " " + step) : List.of());
                }
            }
        }
        return names;
    }

    private static List<String> options(String command) {
        return found(DECLARATION, ottla((command + " --help").split(" ", -1)))
                .flatMap(line -> found(OPTION, line))
                .map(option -> "ottla " + command + " " + option)
                .toList();
    }

    /** The words that the shell's completion offers after these. */
    private static List<String> candidates(String... words) {
        return ottla(Stream.concat(Stream.of("__complete", ""), Stream.of(words))
                        .toArray(String[]::new))
                .lines()
                .toList();
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group);
    }

    private static String ottla(String... words) {
        return run(words).text();
    }

    private static ToolResult run(String... words) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                Installation.ottlaHome().resolve("bin/ottla").toString()));
        command.addAll(List.of(words));
        return ToolProcess.run(command, null, Duration.ofMinutes(2));
    }
}
