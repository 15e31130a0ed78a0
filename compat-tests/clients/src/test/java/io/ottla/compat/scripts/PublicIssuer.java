package io.ottla.compat.scripts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Serves one token by HTTPS on the loopback address. Its certificate stands for the public authorities. */
final class PublicIssuer implements AutoCloseable {
    private static final String PASSWORD = "changeit";

    private final Path keys;
    private final Path authorities;
    private final HttpsServer server;

    PublicIssuer(Path folder, String token) throws IOException, GeneralSecurityException {
        keys = folder.resolve("issuer.p12");
        authorities = folder.resolve("public.pem");
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(newTls()));
        server.createContext("/token", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(("{\"access_token\":\"" + token + "\"}").getBytes(UTF_8));
            }
        });
        server.start();
    }

    private SSLContext newTls() throws IOException, GeneralSecurityException {
        List<String> command = new ArrayList<>(
                List.of(Installation.java().resolveSibling("keytool").toString(), "-keystore", keys.toString()));
        String options = "-genkeypair -alias issuer -keyalg EC -dname CN=issuer -ext san=ip:127.0.0.1 -storepass ";
        command.addAll(List.of((options + PASSWORD).split(" ", -1)));
        ToolResult result = ToolProcess.run(command, null, Duration.ofMinutes(2));
        assertThat(result.exitCode()).as(result::toString).isZero();

        KeyStore store = KeyStore.getInstance(keys.toFile(), PASSWORD.toCharArray());
        String certificate = Base64.getMimeEncoder()
                .encodeToString(store.getCertificate("issuer").getEncoded());
        Files.writeString(authorities, "-----BEGIN CERTIFICATE-----\n" + certificate + "\n-----END CERTIFICATE-----\n");
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(store, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), null, null);
        return context;
    }

    /** Replaces the manual's issuer and public authorities in a text. */
    String local(String text) {
        String own = "https://127.0.0.1:" + server.getAddress().getPort();
        String local = text.replace("https://login.example.com", own)
                .replace("/etc/ssl/certs/ca-certificates.crt", authorities.toString());
        assertThat(local.replace(own, "")).as("no test may ask a real issuer").doesNotContain("://");
        return local;
    }

    /** A line for a shell, after which Java trusts this issuer by default, as it trusts a public one. */
    String trustOfJava() {
        return "export JDK_JAVA_OPTIONS='-Djavax.net.ssl.trustStore=%s -Djavax.net.ssl.trustStorePassword=%s'\n"
                .formatted(keys, PASSWORD);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
