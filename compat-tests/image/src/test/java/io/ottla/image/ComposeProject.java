package io.ottla.image;

import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Runs a Compose file of the test resources. Replaces its image by Ottla's, and uses a free port. */
final class ComposeProject implements AutoCloseable {
    static final Path FILES = Path.of("src/test/resources/compose");

    /** Long, because a health check that starts a JVM takes seconds on a busy machine. */
    private static final Duration HEALTHY_WITHIN = Duration.ofSeconds(120);

    private static final String CHECK_TIMEOUT = "timeout: \\d+s";
    private static final String IMAGES = "image: ((apache|confluentinc|bitnami)/\\S+|ottla)";

    private final Engine engine;
    private final String name;
    private final Path folder;
    private final int port = FreePorts.pick();

    /** @param folder an empty folder, for copies of the Compose files */
    ComposeProject(Engine engine, String name, Path folder) throws IOException {
        this.engine = engine;
        this.name = name;
        this.folder = folder;
        try (Stream<Path> files = Files.list(FILES)) {
            for (Path file : files.toList()) {
                String text = Files.readString(file)
                        .replaceAll(IMAGES, "image: " + Engine.IMAGE)
                        .replaceAll(CHECK_TIMEOUT, "timeout: " + HEALTHY_WITHIN.toSeconds() + "s");
                Files.writeString(folder.resolve(file.getFileName()), text);
            }
        }
        Files.createDirectory(folder.resolve("kafka-data"));
    }

    String bootstrapServers() {
        return "127.0.0.1:" + port;
    }

    void up() {
        compose("up", "-d");
    }

    /** Removes the containers, and keeps the volumes. */
    void down() {
        compose("down");
    }

    private void compose(String... command) {
        Engine.Answer answer = engine.compose(
                Map.of("KAFKA_PORT", String.valueOf(port), "COMPOSE_PROJECT_NAME", project()),
                Stream.concat(
                                Stream.of(
                                        "-p",
                                        project(),
                                        "-f",
                                        folder.resolve(name + ".yaml").toString()),
                                Stream.of(command))
                        .toArray(String[]::new));
        if (answer.exitCode() != 0) {
            throw new AssertionError(name + ": " + answer.text());
        }
    }

    private String project() {
        return "ottla-" + name;
    }

    /** Waits until the broker's health check passes. */
    void awaitHealth() {
        String broker = containers("--filter", "label=com.docker.compose.service=kafka")
                .findFirst()
                .orElseThrow();
        Await.until(HEALTHY_WITHIN, () -> "the health check of " + name + "\n" + logs(), () -> isHealthy(broker));
    }

    /**
     * True if the container's health check passes. With Podman, systemd runs the health checks. Since systemd may be
     * missing, this method runs the check itself.
     */
    private boolean isHealthy(String container) {
        return engine.isPodman()
                ? engine.run("healthcheck", "run", container).exitCode() == 0
                : engine.run("inspect", "-f", "{{.State.Health.Status}}", container)
                        .text()
                        .strip()
                        .equals("healthy");
    }

    String logs() {
        StringBuilder logs = new StringBuilder();
        containers("-a")
                .forEach(container -> logs.append(engine.run("logs", container).text()));
        return logs.toString();
    }

    private Stream<String> containers(String... which) {
        return engine.run(Stream.concat(
                                Stream.of("ps", "-q", "--filter", "label=com.docker.compose.project=" + project()),
                                Stream.of(which))
                        .toArray(String[]::new))
                .text()
                .lines();
    }

    @Override
    public void close() {
        compose("down", "-v");
        // podman-compose does not remove the network.
        engine.run("network", "rm", project() + "_default");
    }
}
