package io.ottla.tools;

import io.ottla.broker.text.FileText;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.broker.text.option.profile.ClusterOptions;
import io.ottla.broker.text.option.profile.Profile;
import io.ottla.broker.text.option.profile.Profiles;
import io.ottla.tools.ToolCall.CalledBy;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Leads a tool to its cluster. Takes {@code --profile} out of the arguments, and adds the profile's address and settings,
 * or the default address. For example, {@code --list --profile qa} becomes {@code --bootstrap-server qa:9092 --list}.
 */
final class ClusterArguments {
    private static final String PROFILE = "--profile";
    private static final String SERVERS_KEY = "bootstrap.servers";
    private static final String DEFAULT_ADDRESS = "localhost:9092";

    private static final Set<String> WITHOUT_CLUSTER = Set.of("kafka-dump-log", "kafka-storage");

    /** The options whose value is a name or any text, and so may look like an option or a step. */
    private static final Set<String> TAKE_TEXT = Set.of(
            "--topic",
            "--input-topic",
            "--group",
            "--group-id",
            "--transactionalId",
            "--transactional-id",
            "--entity-name",
            "--find",
            "--where",
            "--format",
            "--key",
            "--key-separator",
            "--header");

    // Kafka's tools also take the beginning of an option's name. kafka-cluster has short options too.
    private static final Pattern ADDRESS = Pattern.compile("(--b|--?bo)(=.*)?|--?boo.*");
    private static final Pattern ADDRESS_AS_PROPERTY = Pattern.compile("(--.*prop.*=)?bootstrap\\.servers=.*");

    /** The options that name a file of a client's settings. */
    static final Pattern SETTINGS =
            Pattern.compile("--(command-c|consumer[.-]config|producer\\.config|admin\\.config|config-file).*");

    private static final Set<String> READING_STEPS = Set.of(
            "api-versions", "cluster-id", "describe", "describe-producers", "find-hanging", "list", "list-endpoints");

    private final ToolCall call;

    /** The arguments without {@code --profile}. */
    private final List<String> words = new ArrayList<>();

    /** The same, without the values of {@link #TAKE_TEXT}. */
    private final List<String> options = new ArrayList<>();

    private Optional<String> namedProfile = Optional.empty();

    ClusterArguments(ToolCall call, List<String> arguments) {
        this.call = call;
        for (var rest = arguments.iterator(); rest.hasNext(); ) {
            String word = rest.next();
            if (word.equals(PROFILE)) {
                namedProfile = Optional.of(rest.hasNext() ? rest.next() : "");
            } else if (word.startsWith(PROFILE + "=")) {
                namedProfile = Optional.of(word.substring(PROFILE.length() + 1));
            } else {
                words.add(word);
                options.add(word);
                if (TAKE_TEXT.contains(word) && rest.hasNext()) {
                    words.add(rest.next());
                }
            }
        }
    }

    static boolean asksCluster(ToolCall call) {
        return !WITHOUT_CLUSTER.contains(call.name());
    }

    /**
     * Returns the arguments for the tool.
     *
     * @param notices gets a line with the profile's name, if the tool may change something
     * @throws WrongUseException if the profile cannot be used
     */
    List<String> resolve(Profiles profiles, Consumer<String> notices) {
        boolean isDemo = call.name().equals("demo");
        if (onlyExplains() || (isDemo && namedProfile.isEmpty())) {
            return words;
        }
        Optional<Profile> chosen = profiles.choose(
                new ClusterOptions(namedProfile, hasAddress() || hasAddressInSettings(), hasSettings()));
        if (chosen.isEmpty()) {
            return needsDefaultAddress() ? with(defaultAddress(), Optional.empty()) : words;
        }
        Profile profile = chosen.get();
        if (isDemo && profile.commandConfig().isPresent()) {
            throw new WrongUseException(
                    "the demo has no TLS and no login, so it cannot use the profile " + profile.name());
        }
        if (!onlyReads()) {
            notices.accept(profile.notice());
        }
        return with(profile.bootstrapServer(), profile.commandConfig());
    }

    private List<String> with(String address, Optional<String> settings) {
        List<String> added = new ArrayList<>(List.of("--bootstrap-server", address));
        settings.ifPresent(file -> added.addAll(List.of("--command-config", file)));
        List<String> all = new ArrayList<>(words);
        // kafka-cluster takes its options only after the step, and the other tools take them before it.
        all.addAll(isTool("kafka-cluster") && beginsWithWord() ? 1 : 0, added);
        return all;
    }

    /** Without arguments, one of Kafka's tools prints its help. */
    private boolean onlyExplains() {
        return hasAny(Set.of("-h", "--help", "--version"))
                || (words.isEmpty() && call.isOfKafka() && call.calledBy() != CalledBy.SHORT);
    }

    private boolean hasAddress() {
        return has(ADDRESS)
                || (isTool("kafka-cluster") && has(Pattern.compile("-[bC].*")))
                // The old form of this tool has the address as its first argument.
                || (isTool("kafka-e2e-latency") && beginsWithWord());
    }

    /** Only kafka-producer-perf-test takes the address from a file of settings. */
    private boolean hasAddressInSettings() {
        return has(ADDRESS_AS_PROPERTY)
                || (isTool("kafka-producer-perf-test")
                        && options.stream()
                                .anyMatch(word -> addressIn(word.replaceFirst("^--[^=]*=", ""))
                                        .isPresent()));
    }

    private boolean hasSettings() {
        return has(SETTINGS) || (isTool("kafka-cluster") && has(Pattern.compile("-c.*|--config.*")));
    }

    /** Ottla's own commands have the default themselves. A link stays as it is in Kafka, and has no default. */
    private boolean needsDefaultAddress() {
        return switch (call.calledBy()) {
            case LINK -> false;
            case LONG -> call.isOfKafka() && !hasAddress() && !hasAddressInSettings();
            case SHORT -> !hasAddress();
        };
    }

    /** Kafka's tools demand the address as an option, even if the client's settings have it. */
    private String defaultAddress() {
        for (int index = options.size() - 1; index >= 0; index--) {
            if (SETTINGS.matcher(options.get(index)).matches()) {
                String[] parts = options.get(index).split("=", 2);
                String next = index + 1 < options.size() ? options.get(index + 1) : "";
                return addressIn(parts.length == 2 ? parts[1] : next).orElse(DEFAULT_ADDRESS);
            }
        }
        return DEFAULT_ADDRESS;
    }

    /**
     * Refuses no encoding, since Kafka's tools also accept ISO 8859-1, and would then ask the default address. Leaves a
     * pipe alone, since it can be read only once.
     */
    private static Optional<String> addressIn(String file) {
        if (!new File(file).isFile()) {
            return Optional.empty();
        }
        try (InputStream in = new FileInputStream(file)) {
            Properties settings = new Properties();
            settings.load(new StringReader(FileText.decode(FileText.bytes(in))));
            return Optional.ofNullable(settings.getProperty(SERVERS_KEY))
                    .map(servers -> servers.replaceAll("\\s", ""))
                    .filter(servers -> !servers.isEmpty());
        } catch (IOException | IllegalArgumentException toldByTheTool) {
            return Optional.empty();
        }
    }

    /** Returns true if the arguments surely change nothing in the cluster. */
    private boolean onlyReads() {
        return switch (call.name()) {
            case "read", "kafka-get-offsets", "kafka-broker-api-versions" -> true;
            case "write" -> options.contains("--dry-run");
            case "schemas" -> beginsWithWord() && !words.getFirst().equals("register");
            case "kafka-cluster", "kafka-features", "kafka-metadata-quorum", "kafka-transactions" ->
                hasAny(READING_STEPS);
            default -> hasAny(Set.of("--list", "--describe"));
        };
    }

    private boolean isTool(String name) {
        return call.name().equals(name);
    }

    private boolean beginsWithWord() {
        return !words.isEmpty() && !words.getFirst().startsWith("-");
    }

    private boolean has(Pattern option) {
        return options.stream().anyMatch(option.asMatchPredicate());
    }

    private boolean hasAny(Set<String> wanted) {
        return !Collections.disjoint(options, wanted);
    }
}
