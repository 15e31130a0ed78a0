package io.ottla.bench.compare;

import io.ottla.bench.startup.Launcher;
import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Starts a broker with a TLS listener beside the plain one, and measures it over TLS. Ottla and Kafka have certificates
 * of the same kind, with an elliptic-curve key on P-256. Both use their default protocol and cipher.
 */
final class TlsBroker {
    private static final Turn.Setup SETUP = TlsBroker::start;

    private TlsBroker() {}

    /** Measures the highest load that the broker takes over TLS. All TLS cases of a {@link Turn} share one broker. */
    static Step load(String options) {
        return turn -> {
            Target target = turn.broker(SETUP);
            String listeners = target.settings().properties().get("listeners");
            String address = listeners.substring(listeners.lastIndexOf('/') + 1);
            Path authority = certificates(target.settings()).resolve("ca.pem");
            return Loads.values(turn.load(target, options + " --tls=" + address + " --authority=" + authority));
        };
    }

    private static Target start(Turn turn) throws IOException, InterruptedException {
        Target target = turn.fresh(Map.of(), settings -> encrypted(turn.kind(), settings));
        makeCertificates(certificates(target.settings()));
        Brokers.start(target);
        return target;
    }

    private static TargetSettings encrypted(TargetKind kind, TargetSettings plain) {
        String controller =
                kind == TargetKind.REFERENCE ? "CONTROLLER://" + plain.host() + ":" + plain.controllerPort() + "," : "";
        String client = "PLAINTEXT://" + plain.host() + ":" + plain.port();
        String tls = "SSL://" + plain.host() + ":" + FreePorts.pick();
        return plain.with("listeners", client + "," + controller + tls)
                .with("advertised.listeners", client + "," + tls)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL")
                .with("ssl.keystore.type", "PEM")
                .with(
                        "ssl.keystore.location",
                        certificates(plain).resolve("broker.pem").toString());
    }

    private static Path certificates(TargetSettings settings) {
        return settings.workFolder().resolve("certificates");
    }

    static void makeCertificates(Path folder) throws IOException {
        new Launcher(Installation.ottlaHome())
                .run(List.of("certificates", "--host", "127.0.0.1", "--output", folder.toString()));
    }
}
