package io.ottla.broker.cli;

import io.ottla.broker.text.option.WrongUseException;
import io.ottla.broker.text.option.profile.Profiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the words that may stand at a shell's cursor, for {@code ottla __complete CURRENT WORD...}. The scripts {@code
 * bin/launcher/completion.*} pick the candidates that begin with the current word, and quote them.
 *
 * <p>Options and steps come from a command's help, so that no second list can become outdated.
 */
record Completion(CommandTable table, Profiles profiles, Ottla ottla) {
    private static final String PROFILE = "--profile";
    private static final String TOPICS = "topics";
    private static final String GROUPS = "groups";
    private static final String SUBJECTS = "subjects";

    /** The kind of names in a cluster that an option takes. */
    private static final Map<String, String> KIND_OF_OPTION = Map.of(
            "--topic", TOPICS,
            "--input-topic", TOPICS,
            "--read", TOPICS,
            "--write", TOPICS,
            "--manage", TOPICS,
            "--group", GROUPS,
            "--group-id", GROUPS,
            "--key-subject", SUBJECTS,
            "--value-subject", SUBJECTS,
            "--may-stop", "brokers");

    private static final Set<String> TAKE_LIST =
            Set.of("--topic", "--read", "--write", "--manage", "--ignore", "--may-stop");

    /** The options of the short forms whose values are no names in a cluster. */
    private static final Set<String> TAKE_OTHER_VALUE = Set.of(
            "--bootstrap-server",
            "--command-config",
            "--password-file",
            "--transactional-id",
            "--unset",
            "-p",
            "--partitions",
            "--partition",
            "--offset",
            "--shift");

    private static final Set<String> TOOLS_WITH_HELP_FOR_STEPS = Set.of("kafka-cluster", "kafka-storage");
    private static final Set<String> TOOLS_WITH_STEPS =
            Set.of("kafka-cluster", "kafka-features", "kafka-metadata-quorum", "kafka-storage", "kafka-transactions");
    private static final Set<String> TOOLS_WITHOUT_CLUSTER = Set.of("kafka-dump-log", "kafka-storage");

    /** A line of a help such as {@code -p, --partitions=N}. A star marks a required option. */
    private static final Pattern OPTION_LINE = Pattern.compile("^[ *]? {0,5}-");

    private static final Pattern LONG_OPTION = Pattern.compile("^(--[a-z][a-z0-9.-]*)");
    private static final Pattern STEP_LINE = Pattern.compile("^ {2,4}([a-z][A-Za-z-]+)(  +[A-Za-z]|$)");

    /** Runs another command of Ottla. */
    interface Ottla {
        /** Returns the lines of the command's result or help. */
        List<String> linesOf(List<String> command);
    }

    /**
     * @param current the word at the cursor, which may be empty
     * @param words the words between "ottla" and the current word
     */
    List<String> candidates(String current, List<String> words) {
        boolean hasOption = current.startsWith("--") && current.contains("=");
        String option = hasOption ? current.split("=", 2)[0] : words.isEmpty() ? "" : words.getLast();
        // The part of the word before the value stays: an option with "=", and the earlier items of a list.
        int valueStart = Math.max(
                hasOption ? option.length() + 1 : 0, TAKE_LIST.contains(option) ? current.lastIndexOf(',') + 1 : 0);
        Optional<List<String>> values = valuesOf(option, words);
        if (values.isPresent() || hasOption) {
            return values.orElse(List.of()).stream()
                    .map(current.substring(0, valueStart)::concat)
                    .toList();
        }
        List<String> command = withoutLeadingProfile(words);
        if (current.startsWith("-")) {
            return command.isEmpty() ? List.of() : optionsOf(command);
        }
        return command.size() <= 1
                        && !List.of(List.of("read"), List.of("write")).contains(command)
                ? firstWords(command)
                : operandsOf(command, words);
    }

    private static List<String> withoutLeadingProfile(List<String> words) {
        if (words.isEmpty() || !words.getFirst().split("=", 2)[0].equals(PROFILE)) {
            return words;
        }
        return words.stream().skip(words.getFirst().equals(PROFILE) ? 2 : 1).toList();
    }

    /** Empty if the word is no option with known values. */
    private Optional<List<String>> valuesOf(String option, List<String> words) {
        return switch (option) {
            case PROFILE -> Optional.of(profileNames());
            case "--to" -> Optional.of(List.of("earliest", "latest"));
            case "--input" -> Optional.of(List.of("values", "records"));
            case "--type" -> Optional.of(List.of("avro", "protobuf", "json")).filter(_ -> words.contains("schemas"));
            case "--ignore" -> Optional.of(ottla.linesOf(List.of("__names", "findings")));
            default -> Optional.ofNullable(KIND_OF_OPTION.get(option)).map(kind -> namesInCluster(kind, words));
        };
    }

    /** Returns the commands, or the steps of a command. */
    private List<String> firstWords(List<String> command) {
        String name = command.isEmpty() ? "help" : command.getFirst();
        if (name.equals("help")) {
            return table.names();
        }
        if (name.equals("completion")) {
            return List.of("bash", "zsh", "fish");
        }
        if (table.hasTrait(name, "steps")) {
            return ottla.linesOf(List.of("__names", "steps", name));
        }
        return table.hasTrait(name, "listed-steps") || TOOLS_WITH_STEPS.contains(name)
                ? found(STEP_LINE, ottla.linesOf(List.of(name, "--help")).stream())
                : List.of();
    }

    /** Returns the names that a command takes without an option, as in {@code topics delete NAME}. */
    private List<String> operandsOf(List<String> command, List<String> words) {
        String last = command.getLast();
        if (TAKE_OTHER_VALUE.contains(last)) {
            return List.of();
        }
        return switch (command.getFirst()) {
            case "read" -> last.startsWith("-") ? List.of() : namesInCluster(TOPICS, words);
            case "write" -> command.size() == 1 ? namesInCluster(TOPICS, words) : List.of();
            case "profile" -> Set.of("use", "remove").contains(last) ? profileNames() : List.of();
            case "schemas" ->
                Set.of("show", "check", "register").contains(last) ? namesInCluster(SUBJECTS, words) : List.of();
            case TOPICS -> namesAfter(Set.of("alter", "delete", "describe"), TOPICS, words);
            case GROUPS -> namesAfter(Set.of("delete", "describe", "reset"), GROUPS, words);
            case "users" -> namesAfter(Set.of("password", "remove"), "users", words);
            case "acls" -> namesAfter(Set.of("grant", "list", "revoke"), "users", words);
            default -> List.of();
        };
    }

    private List<String> namesAfter(Set<String> steps, String kind, List<String> words) {
        return Collections.disjoint(steps, words) ? List.of() : namesInCluster(kind, words);
    }

    private List<String> optionsOf(List<String> command) {
        String name = command.getFirst();
        boolean hasOwnSteps = table.hasTrait(name, "steps");
        boolean isOfStep = command.size() > 1
                && command.get(1).matches("[a-z].*")
                && (hasOwnSteps || TOOLS_WITH_HELP_FOR_STEPS.contains(name));
        List<String> help = ottla.linesOf(isOfStep ? List.of(name, command.get(1), "--help") : List.of(name, "--help"));
        List<String> options = new ArrayList<>(found(
                LONG_OPTION,
                help.stream()
                        .filter(OPTION_LINE.asPredicate())
                        .flatMap(line ->
                                Stream.of(line.strip().split("\\s+", -1)).limit(3))));
        // The help of Kafka's tools lacks the options that Ottla adds.
        Optional<String> tool = table.toolOf(name).filter(_ -> !(isOfStep && hasOwnSteps));
        if (tool.isPresent() && !TOOLS_WITHOUT_CLUSTER.contains(tool.get())) {
            options.addAll(hasOwnSteps ? List.of(PROFILE, Output.JSON) : List.of(PROFILE));
        }
        return options;
    }

    private static List<String> found(Pattern pattern, Stream<String> texts) {
        return texts.map(pattern::matcher)
                .filter(Matcher::find)
                .map(match -> match.group(1))
                .toList();
    }

    /** Asks the cluster that the words lead to. */
    private List<String> namesInCluster(String kind, List<String> words) {
        boolean isOfRegistry = kind.equals(SUBJECTS);
        List<String> connection = new ArrayList<>();
        Stream.of("--bootstrap-server", PROFILE, "--schema-registry")
                .filter(option -> isOfRegistry || !option.equals("--schema-registry"))
                .forEach(option -> connection.addAll(given(option, words)));
        List<String> settings = given("--command-config", words);
        // The address may still be to come. A key press must not send this login to the cluster of the profile in use.
        if (connection.isEmpty() && !settings.isEmpty()) {
            return List.of();
        }
        List<String> question = isOfRegistry ? List.of("schemas", "list", "--names") : List.of("__names", kind);
        return ottla.linesOf(
                Stream.of(question, connection, settings).flatMap(List::stream).toList());
    }

    /** Returns each use of the option as {@code --option=VALUE}. The shell has not expanded the words. */
    private List<String> given(String option, List<String> words) {
        List<String> uses = new ArrayList<>();
        for (int index = 0; index < words.size(); index++) {
            if (words.get(index).startsWith(option + "=")) {
                uses.add(words.get(index));
            } else if (words.get(index).equals(option) && index + 1 < words.size()) {
                uses.add(option + "=" + profiles.withHome(words.get(index + 1)));
            }
        }
        return uses;
    }

    private List<String> profileNames() {
        try {
            return profiles.read().names();
        } catch (WrongUseException toldByTheNextCommand) {
            return List.of();
        }
    }
}
