package io.ottla.testkit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A real store with the API of S3, and one bucket. It takes its usual ports, and so runs only in an {@link OwnNetwork}. */
public final class SeaweedFs implements AutoCloseable {
    public static final String BUCKET = "logs";
    public static final String SECRET = "s3cr3t-of-the-test";

    /** The settings of a client, without {@code rsm.config.storage.}. The access key {@code reader} may not write. */
    public static final Map<String, String> KEYS = Map.of(
            "s3.bucket.name",
            BUCKET,
            "s3.endpoint.url",
            "http://localhost:8333",
            "s3.region",
            "us-east-1",
            "aws.access.key.id",
            "writer",
            "aws.secret.access.key",
            SECRET);

    private static final String USERS = """
        {"identities": [
          {"name": "writer", "credentials": [{"accessKey": "writer", "secretKey": "%1$s"}], "actions": ["Read", "List", "Write"]},
          {"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "%1$s"}], "actions": ["Read", "List"]}]}
        """.formatted(SECRET);

    /** Its folder becomes its /tmp, where it has sockets with fixed names. The mount may hide the program's path. */
    private static final String COMMAND = """
        exec 3< "$0"
        mount --bind . /tmp
        exec /proc/self/fd/3 server -dir=/tmp -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false \
          -master.peers=none -master.volumeSizeLimitMB=1024 -volume.max=100 -s3 -s3.config=/tmp/users.json -s3.port.iceberg=0
        """;

    /** The bucket as a folder, which needs no login. */
    private static final String FILES = "http://127.0.0.1:8888/buckets/" + BUCKET + "/";

    private static final Path PROGRAM = Path.of(
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache"),
            "ottla/seaweedfs/bin/weed");
    private static final long LOOK_MS = 100;

    private final Process process;

    private SeaweedFs(Process process) {
        this.process = process;
    }

    public static void assumeInstalled() {
        assumeTrue(Files.isExecutable(PROGRAM), "needs SeaweedFS; run .ci/install-seaweedfs");
    }

    /** Waits until it serves. The time limit of the {@link OwnNetwork} ends the wait. */
    public static SeaweedFs start(Path folder) throws IOException, InterruptedException {
        OwnNetwork.require();
        Files.writeString(Files.createDirectories(folder).resolve("users.json"), USERS);
        Path log = folder.resolve("log");
        Process process = new ProcessBuilder("unshare", "--mount", "sh", "-ec", COMMAND, PROGRAM.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        while (!succeeds("PUT", FILES + "ready") || !succeeds("GET", "http://127.0.0.1:8333/status")) {
            if (process.waitFor(LOOK_MS, TimeUnit.MILLISECONDS)) {
                throw new IOException("SeaweedFS has ended: " + Files.readString(log));
            }
        }
        return new SeaweedFs(process);
    }

    private static boolean succeeds(String method, String address) {
        try {
            var connection = (HttpURLConnection) URI.create(address).toURL().openConnection();
            connection.setRequestMethod(method);
            if (method.equals("PUT")) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(1);
            }
            connection.getInputStream().close();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** {@code STOP} makes the store hang, and {@code CONT} lets it go on. */
    public void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .start()
                .waitFor();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
