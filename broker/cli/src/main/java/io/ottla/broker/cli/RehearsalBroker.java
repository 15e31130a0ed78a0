package io.ottla.broker.cli;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.certificate.CertificateFolder;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The broker for the rehearsals of commands and tools. It has a process of its own, since Java loads all classes of an
 * archive at each start. It ends with its standard input, and so also if the rehearsal is killed.
 *
 * <p>It prints {@link #READY} and the name of a file. Each line of the file has the options for one way to the broker,
 * with tabs between them. The first way has no security. The others have TLS and a login, whose classes take most of a
 * command's start.
 */
public final class RehearsalBroker {
    static final String READY = "rehearsal broker: ";

    /** The name of the user, and each password. */
    private static final String WORD = "rehearsal";

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required ";

    private RehearsalBroker() {}

    /** @param args the folder for the certificates and the clients' settings */
    public static void main(String[] args) throws IOException, GeneralSecurityException {
        StandardOutputLogging.use();
        Path folder = Path.of(args[0]);
        new CertificateFolder(folder).make(List.of("localhost"), List.of(WORD), Duration.ofDays(1), false);
        try (Ottla broker = Ottla.start(settings(folder))) {
            Endpoint plain = broker.endpoints().getFirst();
            RehearsalClient.use(plain.host(), plain.port());
            List<String> ways = new ArrayList<>(List.of(servers(plain)));
            Path password = Files.writeString(folder.resolve("password"), WORD);
            String[] addition = {"users", "add", WORD, "--password-file=" + password, servers(plain)};
            if (Commands.run(addition, System.err, System.err) != ExitCode.OK) {
                throw new IOException("the user could not be added");
            }
            for (Path settings : clientSettings(folder)) {
                ways.add(servers(broker.endpoints().getLast()) + "\t" + ClientCommand.COMMAND_CONFIG + "=" + settings);
            }
            System.out.println(READY + Files.write(folder.resolve("ways"), ways));
            System.in.transferTo(OutputStream.nullOutputStream());
        }
        System.exit(ExitCode.OK);
    }

    private static String servers(Endpoint endpoint) {
        return ClientCommand.SERVERS + "=localhost:" + endpoint.port();
    }

    private static List<Path> clientSettings(Path folder) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream authority = Files.newInputStream(folder.resolve("ca.pem"));
                OutputStream out = Files.newOutputStream(folder.resolve("ca.p12"))) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(authority));
            store.store(out, WORD.toCharArray());
        }
        String inPem = Files.readString(new CertificateFolder(folder).clientSettings(WORD));
        String inStore = "ssl.truststore.location=%s\nssl.truststore.password=%s\n"
                .formatted(CertificateFolder.escaped(folder.resolve("ca.p12")), WORD);
        return List.of(
                Files.writeString(folder.resolve("plain"), inPem + login("PLAIN", PLAIN)),
                Files.writeString(folder.resolve("scram-512"), inPem + login("SCRAM-SHA-512", SCRAM)),
                Files.writeString(folder.resolve("scram-256"), inStore + login("SCRAM-SHA-256", SCRAM)));
    }

    private static String login(String mechanism, String module) {
        return """
            security.protocol=SASL_SSL
            sasl.mechanism=%s
            sasl.jaas.config=%s username=%s password=%3$s;
            """.formatted(mechanism, module, WORD);
    }

    private static Settings settings(Path folder) {
        return Settings.builder()
                .temporaryData()
                .set("listeners", "PLAINTEXT://localhost:0,SASL_SSL://localhost:0")
                .set("ssl.keystore.type", "PEM")
                .set("ssl.keystore.location", folder.resolve("broker.pem").toString())
                .set("ssl.truststore.type", "PEM")
                .set("ssl.truststore.location", folder.resolve("ca.pem").toString())
                .set("listener.name.sasl_ssl.ssl.client.auth", "requested")
                .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512")
                .set("listener.name.sasl_ssl.plain.sasl.jaas.config", PLAIN + "user_" + WORD + "=" + WORD + ";")
                .set("listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config", SCRAM + ";")
                .set("listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config", SCRAM + ";")
                .build();
    }
}
