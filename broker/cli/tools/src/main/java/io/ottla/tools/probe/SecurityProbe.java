package io.ottla.tools.probe;

import io.ottla.broker.text.option.profile.Profiles;
import io.ottla.tools.command.Program;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;

/**
 * Ends the process if the bootstrap servers want TLS or a login that the client lacks, or lack the client's TLS.
 *
 * <p>The probe runs beside the command, and first behaves like the client. It asks further only after a listener has
 * closed that connection, and states only a cause that the listener has confirmed. So a healthy listener logs nothing,
 * and a broker that restarts is not misjudged.
 */
public final class SecurityProbe {
    private static final long PAUSE_MS = 500;
    private static final int PAUSES_MAX = 10;

    /** A client that uses less CPU time in one pause is waiting for a broker. */
    private static final Duration IDLE_CPU_TIME_MAX = Duration.ofMillis(50);

    private static final long VERDICT_WITHIN_MS = 10_000;
    private static final int FAILED = 1;
    private static final String IN_FILE = " in the file of --command-config, or use a --profile that has such a file";

    private final CountDownLatch hurry = new CountDownLatch(1);
    private final Thread thread;
    private final boolean waitsForBroker;

    private SecurityProbe(Map<?, ?> settings, boolean waitsForBroker) {
        this.waitsForBroker = waitsForBroker;
        thread = Thread.ofPlatform().daemon().name("security-probe").unstarted(() -> run(settings));
    }

    /** @param settings those of Kafka's client */
    public static SecurityProbe start(Map<?, ?> settings) {
        SecurityProbe probe = new SecurityProbe(new HashMap<>(settings), true);
        probe.thread.start();
        return probe;
    }

    /** Like {@link #start}, but also ends the process if nothing listens at any of the addresses. */
    public static SecurityProbe startWithoutWaiting(Map<?, ?> settings) {
        SecurityProbe probe = new SecurityProbe(new HashMap<>(settings), false);
        probe.thread.start();
        return probe;
    }

    /** Tells the probe that a broker has served the client. That saves a handshake of TLS, unless it has begun. */
    public void dismiss() {
        thread.interrupt();
    }

    /** Waits for the probe. A command calls this before it reports success without having heard from a broker. */
    public void await() throws InterruptedException {
        hurry.countDown();
        thread.join(VERDICT_WITHIN_MS);
    }

    private void run(Map<?, ?> settings) {
        String protocol = Objects.toString(settings.get("security.protocol"), "PLAINTEXT")
                .strip()
                .toUpperCase(Locale.ROOT);
        if (!protocol.matches("(SASL_)?(PLAINTEXT|SSL)")) {
            return;
        }
        try {
            boolean hasTls = protocol.endsWith("SSL");
            if (hasTls) {
                awaitIdleClient();
            }
            Client client = new Client(hasTls ? Optional.of(socketsOf(settings)) : Optional.empty(), protocol);
            client.misfitAt(String.valueOf(settings.get("bootstrap.servers")), waitsForBroker)
                    .ifPresent(misfit -> {
                        Program.say(misfit);
                        // The tool's shutdown hooks would wait for its client.
                        Runtime.getRuntime().halt(FAILED);
                    });
        } catch (KafkaException | IllegalArgumentException toldByTheClient) {
            return;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * A handshake of TLS costs about a tenth of a short command's CPU time, and most commands end without needing the
     * probe. A fixed delay would not do, since a loaded machine takes seconds to start a client.
     */
    private void awaitIdleClient() throws InterruptedException {
        Duration before = cpuTime();
        for (int pause = 0; pause < PAUSES_MAX && !hurry.await(PAUSE_MS, TimeUnit.MILLISECONDS); pause++) {
            Duration now = cpuTime();
            if (now.minus(before).compareTo(IDLE_CPU_TIME_MAX) < 0) {
                return;
            }
            before = now;
        }
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static SSLSocketFactory socketsOf(Map<?, ?> settings) {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new AbstractConfig(new ConfigDef().withClientSslSupport(), settings, false).values());
            return factory.sslContext().getSocketFactory();
        }
    }

    private record Client(Optional<SSLSocketFactory> tls, String protocol) {
        /** Empty if one of the servers serves this client, or if none confirms a cause. */
        Optional<String> misfitAt(String servers, boolean waitsForBroker) {
            boolean hasLogin = protocol.startsWith("SASL");
            Optional<String> misfit = Optional.empty();
            boolean mayListen = waitsForBroker;
            for (String server : servers.strip().split("\\s*,\\s*", -1)) {
                if (Utils.getHost(server) == null) {
                    return Optional.empty();
                }
                Listener listener = new Listener(new InetSocketAddress(Utils.getHost(server), Utils.getPort(server)));
                Listener.Reach reach = listener.reach(tls, !hasLogin);
                if (reach == Listener.Reach.END) {
                    return Optional.empty();
                }
                mayListen |= reach != Listener.Reach.NO_LISTENER;
                misfit = misfit.or(() -> causeOf(reach, listener).map(cause -> server + " " + cause));
            }
            return mayListen
                    ? misfit
                    : Optional.of("no broker listens at " + servers
                            + "; start the broker, or name another by --bootstrap-server" + Profiles.adviceIfUnused());
        }

        private Optional<String> causeOf(Listener.Reach reach, Listener listener) {
            return switch (reach) {
                case NO_LISTENER, NOWHERE, END -> Optional.empty();
                case TLS_ALERT -> Optional.of(lacksTls());
                case CONNECTION -> {
                    if (tls.isEmpty()) {
                        yield listener.hasTls() ? Optional.of(lacksTls()) : Optional.empty();
                    }
                    yield !listener.hasTls() && listener.reach(Optional.empty(), false) == Listener.Reach.END
                            ? Optional.of("has no TLS, but the command uses TLS; name a listener with TLS, or set"
                                    + " security.protocol=" + protocol.replace("SSL", "PLAINTEXT")
                                    + " in the file of --command-config")
                            : Optional.empty();
                }
                // A broker that stops may close one connection there, but not a second one.
                case VERSIONS ->
                    listener.reach(tls, true) == Listener.Reach.VERSIONS
                            ? Optional.of("wants a login, but the command has none; set security.protocol=SASL_"
                                    + protocol + ", sasl.mechanism and sasl.jaas.config" + IN_FILE)
                            : Optional.empty();
            };
        }

        private String lacksTls() {
            return "wants TLS, but the command uses none; set security.protocol="
                    + (protocol.startsWith("SASL") ? "SASL_SSL" : "SSL (SASL_SSL with a login)")
                    + " and ssl.truststore.location" + IN_FILE;
        }
    }
}
