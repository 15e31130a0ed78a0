package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.controller.configdef.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** For tests: makes self-signed certificates in a folder, and TLS settings for them. Uses the JDK's keytool. */
public final class TestStores {
    public static final String PASSWORD = "secret-of-store";
    private static final long PATIENCE_S = 60;

    private final Path folder;

    public TestStores(Path folder) {
        this.folder = folder;
    }

    /**
     * Makes the PKCS12 store {@code name} with a new key for localhost, in place of an earlier one.
     *
     * @param options more arguments for keytool
     */
    public Path keys(String name, String... options) throws IOException, InterruptedException {
        Path store = folder.resolve(name + ".p12");
        Files.deleteIfExists(store);
        List<String> arguments = new ArrayList<>(List.of(
                "-genkeypair",
                "-alias",
                "key",
                "-keyalg",
                "EC",
                "-dname",
                "CN=" + name + ",O=example",
                "-ext",
                "SAN=dns:localhost,ip:127.0.0.1",
                "-storetype",
                "PKCS12",
                "-keystore",
                store.toString(),
                "-storepass",
                PASSWORD));
        arguments.addAll(List.of(options));
        keytool(arguments);
        return store;
    }

    /** A PEM file with the certificate of a store. */
    public Path certificate(Path keys) throws IOException, InterruptedException {
        Path file = folder.resolve(keys.getFileName() + ".pem");
        keytool(List.of(
                "-exportcert",
                "-rfc",
                "-alias",
                "key",
                "-keystore",
                keys.toString(),
                "-storepass",
                PASSWORD,
                "-file",
                file.toString()));
        return file;
    }

    /**
     * The TLS of a browser that trusts one certificate.
     *
     * @param certificate a PEM file
     */
    public static SSLContext trusting(Path certificate) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(certificate)) {
            trusted.setCertificateEntry(
                    "trusted", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static void keytool(List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
        command.addAll(arguments);
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(process.waitFor(PATIENCE_S, TimeUnit.SECONDS))
                .as("keytool ends")
                .isTrue();
        assertThat(process.exitValue()).isZero();
    }

    /** @param trusted a PEM file */
    public static TlsSettings settings(Path keys, Path trusted, ClientAuth clientAuth) {
        return new TlsSettings(
                "SSL",
                new TlsSettings.Store(
                        "ssl.keystore.",
                        "PKCS12",
                        keys.toString(),
                        new Secret(PASSWORD),
                        Secret.NONE,
                        Secret.NONE,
                        Secret.NONE),
                new TlsSettings.Store(
                        "ssl.truststore.",
                        "PEM",
                        trusted.toString(),
                        Secret.NONE,
                        Secret.NONE,
                        Secret.NONE,
                        Secret.NONE),
                new TlsSettings.Algorithms(
                        "TLSv1.3", List.of("TLSv1.2", "TLSv1.3"), List.of(), "SunX509", "PKIX", "", ""),
                clientAuth,
                PrincipalRules.parse("DEFAULT").orElseThrow(),
                "https",
                new TlsSettings.OwnCertificate(false, false, false));
    }
}
