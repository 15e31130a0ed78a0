package io.ottla.compat.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * How the log directories of a cluster's nodes are formatted. A node gets the same ids each time.
 *
 * @param tool the tool for all nodes; empty if each node uses the tool of its own program
 * @param options returns the further options of the tool for the node with a given id
 */
public record ClusterFormat(String clusterId, Optional<Founding> tool, IntFunction<List<String>> options) {
    /** For a new cluster with static voters, in which each node uses the tool of its own program. */
    public static ClusterFormat ofStaticVoters() {
        return new ClusterFormat(newId(), Optional.empty(), id -> List.of());
    }

    public void applyTo(Target node) {
        TargetSettings settings = node.settings();
        writeFormatFile(settings);
        List<String> arguments =
                Founding.formatArguments(settings.formatFile(), clusterId, options.apply(settings.nodeId()));
        Founding.runFormat(tool.map(common -> common.command(settings.referenceJvm(), arguments))
                .orElseGet(() -> node.formatCommand(arguments)));
    }

    private static void writeFormatFile(TargetSettings settings) {
        List<String> lines = new ArrayList<>();
        if (!settings.properties().containsKey("log.dirs")) {
            lines.add("log.dirs=" + settings.dataFolder());
        }
        settings.properties().forEach((key, value) -> lines.add(key + "=" + value));
        try {
            Files.createDirectories(settings.workFolder());
            Files.write(settings.formatFile(), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A random id in Kafka's form. Tools would take an id with a leading dash for an option. */
    static String newId() {
        String id;
        do {
            UUID random = UUID.randomUUID();
            byte[] bytes = ByteBuffer.allocate(16)
                    .putLong(random.getMostSignificantBits())
                    .putLong(random.getLeastSignificantBits())
                    .array();
            id = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        } while (id.startsWith("-"));
        return id;
    }
}
