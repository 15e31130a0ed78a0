package io.ottla.compat.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.process.TlsSockets;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** A node as {@code bin/ottla} starts it, with all HTTP ports and two users. Each user has an address of its own. */
final class HttpNode implements AutoCloseable {
    static final String CAREFUL = "careful";
    static final String CARELESS = "careless";

    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final int PATIENCE_MS = 300_000;

    enum Port {
        CONSOLE,
        SCHEMAS,
        METRICS,
        TEST
    }

    private final Map<Port, Integer> ports = new EnumMap<>(Port.class);
    private final Optional<SSLContext> tls;
    private final Target target;

    HttpNode(Path folder, boolean hasTls) throws IOException {
        String protocol = hasTls ? "SASL_SSL" : "SASL_PLAINTEXT";
        TargetSettings settings = TargetSettings.in(folder);
        settings = settings.with("listeners", protocol + "://127.0.0.1:" + settings.port())
                .with("security.inter.broker.protocol", protocol)
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name." + protocol.toLowerCase(Locale.ROOT) + ".plain.sasl.jaas.config",
                        MODULE + "user_careful=careful user_careless=careless;")
                .with("ottla.console.writes", "all")
                .with("ottla.test.bypass.security", "true");
        List<Integer> free = FreePorts.pick(Port.values().length);
        for (Port port : Port.values()) {
            ports.put(port, free.get(ports.size()));
            String key = "ottla." + port.name().toLowerCase(Locale.ROOT) + ".listener";
            settings = settings.with(key, "127.0.0.1:" + ports.get(port));
        }
        Path certificates = folder.resolve("certificates");
        if (hasTls) {
            for (var setting :
                    NodeSecurity.strictest(certificates, List.of()).ofNodes().entrySet()) {
                settings = setting.getKey().startsWith("ssl.")
                        ? settings.with(setting.getKey(), setting.getValue())
                        : settings;
            }
        }
        tls = hasTls ? Optional.of(TlsSockets.contextTrusting(certificates.resolve("ca.pem"))) : Optional.empty();
        target = new OttlaProcess(settings, Installation.ottlaHome(), List.of("-XX:NativeMemoryTracking=summary"));
        target.start();
    }

    Target target() {
        return target;
    }

    Optional<SSLContext> tlsOf(Port port) {
        return port == Port.CONSOLE || port == Port.SCHEMAS ? tls : Optional.empty();
    }

    /** The settings of a Kafka client, for a node without TLS. */
    static Map<String, Object> loginOf(String user) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", MODULE + "username=" + user + " password=" + user + ";");
    }

    Socket connectWithoutTls(Port port, String user) throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout(PATIENCE_MS);
        socket.setTcpNoDelay(true);
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(user.equals(CAREFUL) ? "127.0.0.1" : "127.0.0.2", 0));
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(port)), PATIENCE_MS);
        return socket;
    }

    /** Adds the port's TLS, if it has any. */
    Socket encrypt(Socket plain, Port port) throws IOException {
        return tlsOf(port).isPresent()
                ? tls.get().getSocketFactory().createSocket(plain, "localhost", plain.getPort(), true)
                : plain;
    }

    /** Returns the status and the beginning of the body, or the failure of the connection. */
    String ask(Port port, String user, HttpCall call) {
        try (Socket socket = encrypt(connectWithoutTls(port, user), port)) {
            return call.sendOver(socket, user);
        } catch (IOException e) {
            return "--- " + e;
        }
    }

    long residentBytes() throws IOException {
        return 1024 * numberIn(Files.readString(Path.of("/proc/" + target.pid() + "/status")), "VmRSS:\\s+(\\d+)");
    }

    /** The histogram begins with a full collection. */
    long liveHeapBytes() {
        return numberIn(jcmd("GC.class_histogram"), "Total +\\d+ +(\\d+)");
    }

    long directBytes() {
        return 1024 * numberIn(jcmd("VM.native_memory"), "Other \\(reserved=(\\d+)KB");
    }

    private String jcmd(String command) {
        String jcmd = Installation.java().resolveSibling("jcmd").toString();
        return ToolProcess.run(List.of(jcmd, String.valueOf(target.pid()), command), null, Duration.ofMinutes(2))
                .toString();
    }

    private static long numberIn(String text, String pattern) {
        Matcher number = Pattern.compile(pattern).matcher(text);
        assertThat(number.find()).as("%s in %s", pattern, text).isTrue();
        return Long.parseLong(number.group(1));
    }

    @Override
    public void close() {
        target.close();
    }
}
