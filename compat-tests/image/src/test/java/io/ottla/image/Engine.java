package io.ottla.image;

import io.ottla.compat.Installation;
import io.ottla.testkit.Await;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The container engine at the socket that {@code DOCKER_HOST} names, with a fresh image of Ottla. If Docker cannot be
 * used there, the tests run Podman at this socket.
 */
final class Engine implements AutoCloseable {
    /** The image's name, as a user would type it. */
    static final String IMAGE = "ottla-image-tests:latest";

    /** Its other names. Some modules of Testcontainers take the tag for Confluent's version, and choose a mode by it. */
    static final String AS_RELEASE = "ottla-image-tests:1.1.0";

    static final String AS_VERSION_8 = "ottla-image-tests-for-apache-kafka:8.0.0";

    private static final String UNIX = "unix://";
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(20);
    private static final Duration COMMAND_WITHIN = Duration.ofMinutes(4);

    /** A build links a Java runtime, and starts brokers to prepare it. That takes minutes on a busy machine. */
    private static final Duration BUILT_WITHIN = Duration.ofMinutes(20);

    /** The exit code of {@code run} when the engine itself fails, and not the program in the container. */
    private static final int ENGINE_FAILED = 125;

    private final String program;
    private final Process service;
    private final Optional<String> whyNot;

    private Engine(String program, Process service, Optional<String> whyNot) {
        this.program = program;
        this.service = service;
        this.whyNot = whyNot;
    }

    /** The reason why containers cannot run here. If it is present, call only {@link #close}. */
    Optional<String> whyNot() {
        return whyNot;
    }

    static Engine start() {
        String host = System.getenv("DOCKER_HOST");
        if (host == null || !host.startsWith(UNIX)) {
            return none("DOCKER_HOST does not name a socket: " + host);
        }
        Path socket = Path.of(host.substring(UNIX.length()));
        if (answers(socket) && isInstalled("docker")) {
            return withImage("docker", null);
        }
        if (!isInstalled("podman")) {
            return none("no container engine is installed (apt-get install podman runc)");
        }
        return withImage("podman", servePodman(socket));
    }

    private static Engine none(String why) {
        return new Engine("", null, Optional.of(why));
    }

    private static Engine withImage(String program, Process service) {
        Engine engine = new Engine(program, service, Optional.empty());
        try {
            Answer tried = engine.run("info");
            if (tried.exitCode() == 0) {
                engine.makeImage();
                tried = engine.run("run", "--rm", IMAGE, "bash", "-c", "true");
                if (tried.exitCode() != ENGINE_FAILED) {
                    return engine;
                }
            }
            String why = tried.text().lines().reduce((first, last) -> last).orElse("exit code " + tried.exitCode());
            engine.close();
            return none(program + " cannot run containers here: " + why);
        } catch (RuntimeException | Error e) {
            engine.close();
            throw e;
        }
    }

    private static Process servePodman(Path socket) {
        try {
            Files.createDirectories(socket.getParent());
            Files.deleteIfExists(socket);
            Process process = new ProcessBuilder("podman", "system", "service", "--time=0", UNIX + socket)
                    .redirectErrorStream(true)
                    .redirectOutput(socket.resolveSibling("engine.log").toFile())
                    .start();
            Await.until(SERVES_WITHIN, () -> "podman to serve at " + socket, () -> answers(socket));
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean answers(Path socket) {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return channel.connect(UnixDomainSocketAddress.of(socket));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isInstalled(String program) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    /** Builds the image by the distribution's own script, as a user would. */
    private void makeImage() {
        Answer made = command(
                List.of(
                        "sh",
                        Installation.ottlaHome().resolve("bin/ottla").toString(),
                        "image",
                        "--engine",
                        program,
                        "--tag=" + IMAGE,
                        "--tag=" + AS_RELEASE,
                        "--tag=" + AS_VERSION_8),
                Map.of(),
                BUILT_WITHIN);
        if (made.exitCode() != 0) {
            throw new AssertionError("the image could not be built:\n" + made.text());
        }
    }

    /** True if the engine has the image locally. Nothing is downloaded. */
    boolean has(String image) {
        return run("image", "inspect", image).exitCode() == 0;
    }

    /** The reason why Compose files cannot be started here, if there is one. */
    Optional<String> whyNoCompose() {
        boolean there = isPodman()
                ? isInstalled("podman-compose")
                : run("compose", "version").exitCode() == 0;
        return there
                ? Optional.empty()
                : Optional.of(
                        String.join(" ", composeProgram()) + " is not installed (apt-get install podman-compose)");
    }

    private List<String> composeProgram() {
        return isPodman() ? List.of("podman-compose") : List.of(program, "compose");
    }

    boolean isPodman() {
        return program.equals("podman");
    }

    /** Runs a command of the engine. */
    Answer run(String... arguments) {
        return command(
                Stream.concat(Stream.of(program), Arrays.stream(arguments)).toList(), Map.of(), COMMAND_WITHIN);
    }

    /** Runs a command of Docker Compose or podman-compose, such as {@code up}. */
    Answer compose(Map<String, String> environment, String... arguments) {
        return command(
                Stream.concat(composeProgram().stream(), Arrays.stream(arguments))
                        .toList(),
                environment,
                COMMAND_WITHIN);
    }

    static Answer command(List<String> command, Map<String, String> environment, Duration patience) {
        try {
            Path output = Files.createTempFile("ottla-image-tests", ".log");
            try {
                ProcessBuilder builder = new ProcessBuilder(command);
                builder.environment().put("OTTLA_JAVA_HOME", System.getProperty("java.home"));
                builder.environment().putAll(environment);
                Process process = builder.redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
                if (!process.waitFor(patience.toSeconds(), TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                    throw new AssertionError(command + " took too long:\n" + Files.readString(output));
                }
                return new Answer(process.exitValue(), Files.readString(output));
            } finally {
                Files.delete(output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for " + command, e);
        }
    }

    /** Removes the image, which every run builds again, and ends Podman if it was started here. */
    @Override
    public void close() {
        if (!program.isEmpty()) {
            run("image", "rm", "--force", IMAGE, AS_RELEASE, AS_VERSION_8);
        }
        if (service != null) {
            service.destroy();
        }
    }

    /** The result of a command, with its standard output and error. */
    record Answer(int exitCode, String text) {}
}
