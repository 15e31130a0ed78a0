package io.ottla.compat.accidents;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Accidents in which a copy of a running node starts, and the active controller then restarts. */
public final class Clones {
    private static final Pattern REFUSED =
            Pattern.compile("Another process runs as controller|DUPLICATE_BROKER_REGISTRATION");
    private static final Pattern REGISTERED = Pattern.compile("Broker \\d+ is active|Successfully registered broker");

    /** After each restart, the copy and the original race for the new controller. */
    private static final int RESTARTS = 3;

    private Clones() {}

    static Optional<Duration> atOwnAddress(ThreeNodes nodes) throws Exception {
        return beside(nodes, false);
    }

    static Optional<Duration> atSameAddress(ThreeNodes nodes) throws Exception {
        return beside(nodes, true);
    }

    /** Returns the pause of writes after the last restart; empty if the copy has got the id. */
    private static Optional<Duration> beside(ThreeNodes nodes, boolean advertisesOriginal) throws Exception {
        int id = nodes.activeController() % 3 + 1;
        Target original = nodes.node(id);
        try (Target copy = original.kind().create(copyOf(original, advertisesOriginal))) {
            copy.launch();
            nodes.patience().await("the refusal of the copy", () -> says(copy, REFUSED));
            for (int restart = 0; restart < RESTARTS; restart++) {
                int active = nodes.activeController();
                if (active != id) {
                    nodes.kill(active);
                    nodes.start(active);
                    nodes.awaitInSync();
                }
            }
            Optional<Duration> pause = nodes.numbers().timeToWrite();
            return says(copy, REGISTERED) ? Optional.empty() : pause;
        }
    }

    private static boolean says(Target node, Pattern text) throws IOException {
        return text.matcher(Files.readString(node.logFile())).find();
    }

    /** Copies the data folder of a running node, and returns the settings of a node on it, with other ports. */
    public static TargetSettings copyOf(Target original, boolean advertisesOriginal)
            throws IOException, InterruptedException {
        TargetSettings copy = TargetSettings.in(original.settings().workFolder().resolveSibling("copy"))
                .at(original.settings().network());
        Path data = original.dataFolder().toRealPath();
        Files.createDirectories(copy.workFolder());
        original.signal("STOP");
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.dataFolder().resolve(data.relativize(file)));
            }
        } finally {
            original.signal("CONT");
        }
        for (var property : original.settings().properties().entrySet()) {
            copy = copy.with(property.getKey(), property.getValue());
        }
        String listeners = original.settings().properties().get("listeners");
        String clients = listeners.substring(0, listeners.indexOf(':')) + "://" + copy.host() + ":" + copy.port();
        copy = copy.with("listeners", clients + ",CONTROLLER://" + copy.host() + ":" + copy.controllerPort());
        return advertisesOriginal ? copy : copy.with("advertised.listeners", clients);
    }
}
