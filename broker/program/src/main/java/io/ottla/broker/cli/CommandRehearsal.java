package io.ottla.broker.cli;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.certificate.CertificateFolder;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Like a {@link Rehearsal}, but for the commands that ask a cluster. They use TLS and a login here, which take most of
 * their classes. Their broker has a process of its own, since Java loads all classes of an archive at each start.
 */
public final class CommandRehearsal {
    private static final String READY = "rehearsal broker: ";
    private static final String CLIENT = "client";
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private static final List<List<String>> COMMANDS = List.of(
            List.of("status"),
            List.of("status", Output.JSON),
            List.of("status", "--may-stop=1", "--ignore=no-spare-controller"),
            List.of("__names", "groups"));

    private CommandRehearsal() {}

    /** Leaves its files in the temporary folder, which {@code bin/ottla} deletes. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Rehearsal.endAfterTimeout();
        StandardOutputLogging.use();
        System.exit(rehearse(Files.createTempDirectory("ottla-rehearsal")) ? ExitCode.OK : ExitCode.FAILED);
    }

    /** Returns true if each command has got its answer. */
    static boolean rehearse(Path folder) throws IOException, InterruptedException {
        Process broker = startBroker(folder);
        try (BufferedReader lines = broker.inputReader()) {
            String address = lines.lines()
                    .filter(line -> line.startsWith(READY))
                    .findFirst()
                    .orElseThrow(() -> new IOException("the broker has ended before it was ready"))
                    .substring(READY.length());
            Path settings = new CertificateFolder(folder).clientSettings(CLIENT);
            List<String> options =
                    List.of(ClientCommand.SERVERS + "=" + address, ClientCommand.COMMAND_CONFIG + "=" + settings);
            boolean areAnswered = true;
            for (List<String> command : COMMANDS) {
                String[] words =
                        Stream.concat(command.stream(), options.stream()).toArray(String[]::new);
                areAnswered &= Commands.run(words, System.out, System.err) < ExitCode.WRONG_USE;
            }
            return areAnswered;
        } finally {
            broker.destroyForcibly().waitFor();
        }
    }

    private static Process startBroker(Path folder) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:-UsePerfData",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx128m",
                        "-Djava.io.tmpdir=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Broker.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .start();
    }

    /** The other process. It ends with its standard input, and so also if the rehearsal is killed. */
    static final class Broker {
        private Broker() {}

        /** @param args the folder for the certificates and the client's settings */
        public static void main(String[] args) throws IOException {
            StandardOutputLogging.use();
            Path folder = Path.of(args[0]);
            CertificateFolder certificates = new CertificateFolder(folder);
            certificates.make(List.of("localhost"), List.of(CLIENT), Duration.ofDays(1), false);
            Files.write(
                    certificates.clientSettings(CLIENT),
                    List.of(
                            "security.protocol=SASL_SSL",
                            "sasl.mechanism=PLAIN",
                            "sasl.jaas.config=" + MODULE + "username=rehearsal password=rehearsal;"),
                    StandardOpenOption.APPEND);
            try (Ottla broker = Ottla.start(settings(folder))) {
                Endpoint plain = broker.endpoints().getFirst();
                RehearsalClient.use(plain.host(), plain.port());
                System.out.println(
                        READY + "localhost:" + broker.endpoints().getLast().port());
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }

        private static Settings settings(Path folder) {
            return Settings.builder()
                    .temporaryData()
                    .set("listeners", "PLAINTEXT://localhost:0,SASL_SSL://localhost:0")
                    .set("ssl.keystore.type", "PEM")
                    .set("ssl.keystore.location", folder.resolve("broker.pem").toString())
                    .set("ssl.truststore.type", "PEM")
                    .set("ssl.truststore.location", folder.resolve("ca.pem").toString())
                    .set("listener.name.sasl_ssl.ssl.client.auth", "required")
                    .set("sasl.enabled.mechanisms", "PLAIN")
                    .set("listener.name.sasl_ssl.plain.sasl.jaas.config", MODULE + "user_rehearsal=rehearsal;")
                    .build();
        }
    }
}
