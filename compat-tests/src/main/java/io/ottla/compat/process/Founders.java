package io.ottla.compat.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** The first nodes of a cluster, and the ids with which they found it. Each is a broker and a controller. */
public final class Founders {
    /** The way in which the nodes know their voters. */
    public enum Quorum {
        /** The voters are set by {@code controller.quorum.voters}. */
        STATIC,
        /** The voters are in the log. The first ones are given when the folders are formatted (KIP-853). */
        DYNAMIC
    }

    private final List<TargetSettings> all;
    private final Founding founding;
    private final Quorum quorum;
    private final String clusterId = newId();
    private final List<String> options;

    /** @param options further options for the tool that formats */
    public Founders(List<TargetSettings> all, Founding founding, Quorum quorum, List<String> options) {
        this.all = List.copyOf(all);
        this.founding = founding;
        this.quorum = quorum;
        this.options = new ArrayList<>(options);
        if (quorum == Quorum.DYNAMIC) {
            String initial = all.stream()
                    .map(node -> node.properties().get("node.id") + "@" + controller(node) + ":" + newId())
                    .collect(Collectors.joining(","));
            this.options.addAll(List.of("--initial-controllers", initial));
        }
    }

    /** Formats a founder's empty folder. A repeated call gives it the same ids. */
    public void format(TargetSettings node) {
        founding.format(node.referenceJvm(), write(node), clusterId, options);
    }

    /** The settings of a founder, with its listeners and the addresses of the others. */
    public TargetSettings withAddresses(TargetSettings node, String protocol) {
        String clients = protocol + "://" + node.host() + ":" + node.port();
        TargetSettings settings = node.with("process.roles", "broker,controller")
                .with("listeners", clients + ",CONTROLLER://" + controller(node))
                .with("advertised.listeners", clients)
                .with("controller.listener.names", "CONTROLLER");
        if (quorum == Quorum.STATIC) {
            return settings.with(
                    "controller.quorum.voters",
                    all.stream()
                            .map(other -> other.properties().get("node.id") + "@" + controller(other))
                            .collect(Collectors.joining(",")));
        }
        return settings.with("controller.quorum.voters", "")
                .with(
                        "controller.quorum.bootstrap.servers",
                        all.stream().map(Founders::controller).collect(Collectors.joining(",")));
    }

    private static String controller(TargetSettings node) {
        return node.host() + ":" + node.controllerPort();
    }

    private static Path write(TargetSettings settings) {
        List<String> lines = new ArrayList<>();
        lines.add("log.dirs=" + settings.dataFolder());
        settings.properties().forEach((key, value) -> lines.add(key + "=" + value));
        try {
            Files.createDirectories(settings.workFolder());
            return Files.write(settings.workFolder().resolve("format.properties"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A random id in Kafka's form. Tools would take an id with a leading dash for an option. */
    private static String newId() {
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
