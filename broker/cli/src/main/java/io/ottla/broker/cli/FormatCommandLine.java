package io.ottla.broker.cli;

import io.ottla.broker.config.SettingsException;
import io.ottla.broker.node.format.FirstUser;
import io.ottla.broker.node.format.FirstVoters;
import io.ottla.broker.node.format.FormatOptions;
import io.ottla.broker.node.format.InitialController;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The options of {@code ottla format}. Their names, long and short, are those of {@code kafka-storage.sh format}. */
final class FormatCommandLine {
    private static final Option<String> CLUSTER_ID = Option.text(
                    "--cluster-id", "ID", "The cluster's id, the same for all nodes.")
            .orShort("-t");
    private static final Option<Path> CONFIG =
            Option.path("--config", "FILE", "The node's server.properties.").orShort("-c");
    private static final Option<Boolean> STANDALONE =
            Option.flag("--standalone", "This node is the only controller.").orShort("-s");
    private static final Option<String> SEVERAL = Option.text(
                    "--initial-controllers",
                    "LIST",
                    "The first controllers, as ID@HOST:PORT:DIRECTORY-ID,... with the same list for each node."
                            + " Each gets the directory id that the list has for it.")
            .orShort("-I");
    private static final Option<Boolean> NONE = Option.flag(
                    "--no-initial-controllers", "This node joins controllers that are formatted elsewhere.")
            .orShort("-N");
    private static final Option<String> RELEASE = Option.text(
                    "--release-version",
                    "RELEASE",
                    "The oldest release of Kafka that is to understand the cluster's metadata, such as 4.3.")
            .orShort("-r");
    private static final Option<List<String>> FEATURE = Option.text(
                    "--feature", "NAME=LEVEL", "The level of a feature. May be given many times.")
            .orShort("-f")
            .repeated();
    private static final Option<Boolean> IGNORE_FORMATTED = Option.flag(
                    "--ignore-formatted", "Leaves formatted log directories as they are, instead of failing.")
            .orShort("-g");
    private static final Option<List<String>> SCRAM = Option.text(
                    "--add-scram",
                    "USER",
                    "A user that can log in from the first start on, as"
                            + " SCRAM-SHA-256=[name=NAME,password=PASSWORD]. May be given many times.")
            .orShort("-S")
            .repeated();

    private FormatCommandLine() {}

    static Usage usage() {
        return new Usage(
                        "Formats the log directories of a node, for a new cluster or an existing one.",
                        "A single node needs no such step: 'ottla start' founds its cluster.")
                .footer("%nExample:", "  ottla format -s -t $(ottla random-uuid) -c server.properties")
                .with(CLUSTER_ID.required(), CONFIG.required(), STANDALONE, SEVERAL, NONE)
                .with(RELEASE, FEATURE, IGNORE_FORMATTED, SCRAM);
    }

    /** @throws SettingsException when options contradict each other, or a value is wrong */
    static FormatOptions options(Arguments parsed) {
        String clusterId = parsed.get(CLUSTER_ID);
        if (clusterId.isBlank()) {
            throw new SettingsException("--cluster-id is empty; 'ottla random-uuid' prints an id");
        }
        Map<String, String> features = new LinkedHashMap<>();
        CommandLineModel.keysAndValues(parsed, FEATURE)
                .forEach((name, level) -> features.put(name.strip(), level.strip()));
        return new FormatOptions(
                parsed.get(CONFIG),
                clusterId,
                voters(parsed),
                features,
                parsed.value(RELEASE),
                parsed.has(IGNORE_FORMATTED),
                users(parsed));
    }

    private static List<FirstUser> users(Arguments parsed) {
        SecureRandom random = new SecureRandom();
        return parsed.all(SCRAM).stream()
                .map(text -> FirstUser.parse(text, random))
                .toList();
    }

    private static FirstVoters voters(Arguments parsed) {
        List<String> given = Stream.of(STANDALONE, SEVERAL, NONE)
                .filter(parsed::has)
                .map(Option::toString)
                .toList();
        if (given.size() > 1) {
            throw new SettingsException(String.join(" and ", given) + " exclude each other; give one of them");
        }
        if (parsed.has(SEVERAL)) {
            return new FirstVoters.Listed(InitialController.parse(parsed.get(SEVERAL)));
        }
        if (parsed.has(STANDALONE)) {
            return new FirstVoters.ThisNode();
        }
        return parsed.has(NONE) ? new FirstVoters.Unknown() : new FirstVoters.BySettings();
    }
}
