package io.ottla.broker.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.console.oidc.MockProvider;
import io.ottla.broker.console.oidc.SignOnBrowser;
import io.ottla.broker.net.tls.TestStores;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * For tests: a broker with ACLs and a console, whose users have one kind of login. It has the topic {@code orders} with a
 * subject, the group {@code readers}, and the SCRAM user {@code scram}.
 */
final class ConsoleWithLogins implements AutoCloseable {
    /** A super user, a user with all rights on the topic and the group, and a user without rights. */
    static final List<String> USERS = List.of("admin", "olga", "sam");

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private final Login login;
    private final Path folder;
    private final MockProvider provider = new MockProvider();
    private final HttpClient withoutCertificate;
    private final Ottla broker;

    enum Login {
        PASSWORD,
        TOKEN,
        SINGLE_SIGN_ON,
        CERTIFICATE
    }

    /** One user's requests to the API. */
    record Visit(HttpClient client, String api, Map<String, String> headers) {
        Visit with(String header, String value) {
            Map<String, String> all = new HashMap<>(headers);
            all.put(header, value);
            return new Visit(client, api, all);
        }

        /** @param body null for a GET */
        HttpResponse<String> send(String path, String body) throws IOException, InterruptedException {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(api + path));
            headers.forEach(request::header);
            if (body != null) {
                request.POST(HttpRequest.BodyPublishers.ofString(body));
            }
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    ConsoleWithLogins(Login login, Path folder) throws Exception {
        this.login = login;
        this.folder = folder;
        this.broker = Ottla.start((login == Login.CERTIFICATE ? withCertificates() : withSasl())
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin")
                .set("offsets.topic.num.partitions", "1")
                .set("ottla.console.listener", ":0")
                .set("ottla.console.writes", "admin")
                .set("ottla.schemas.listener", ":0")
                .build());
        this.withoutCertificate = login == Login.CERTIFICATE
                ? HttpClient.newBuilder()
                        .sslContext(TestStores.trusting(folder.resolve("admin.p12.pem")))
                        .build()
                : HttpClient.newHttpClient();
        fill();
    }

    /** Each user's password is the user's name. */
    private Settings.Builder withSasl() {
        return provider.broker()
                .set("sasl.enabled.mechanisms", "OAUTHBEARER,PLAIN")
                .set("ottla.oauthbearer.groups.claim.name", "groups")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        PLAIN + "user_admin=admin user_olga=olga user_sam=sam;");
    }

    /** The broker has the certificate of {@code admin}. */
    private Settings.Builder withCertificates() throws Exception {
        TestStores stores = new TestStores(folder);
        StringBuilder trusted = new StringBuilder();
        for (String user : USERS) {
            trusted.append(Files.readString(stores.certificate(stores.keys(user))));
        }
        Settings.Builder settings = Settings.builder()
                .temporaryData()
                .set("listeners", "SSL://localhost:0")
                .set("security.inter.broker.protocol", "SSL")
                .set("ssl.client.auth", "required")
                .set("ssl.principal.mapping.rules", "RULE:^CN=(.*?),.*$/$1/");
        Files.writeString(folder.resolve("trusted.pem"), trusted);
        storesOfAdmin().forEach(settings::set);
        return settings;
    }

    private Map<String, String> storesOfAdmin() {
        return Map.of(
                "ssl.keystore.type",
                "PKCS12",
                "ssl.keystore.location",
                folder.resolve("admin.p12").toString(),
                "ssl.keystore.password",
                TestStores.PASSWORD,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                folder.resolve("trusted.pem").toString());
    }

    private void fill() throws Exception {
        change("topics", "{'name':'orders'}", "");
        change("subjects", "{'subject':'orders-value','schema':'id'}", "");
        change("users", "{'name':'scram'}", "'password':'scram',");
        allow("User:olga", "GROUP", "readers");
        allowTopic("User:olga");
        Map<String, Object> client = new HashMap<>(
                login == Login.CERTIFICATE
                        ? storesOfAdmin()
                        : Map.of(
                                "sasl.mechanism",
                                "PLAIN",
                                "sasl.jaas.config",
                                PLAIN + "username=admin password=admin;"));
        client.put("security.protocol", login == Login.CERTIFICATE ? "SSL" : "SASL_PLAINTEXT");
        client.put("bootstrap.servers", broker.bootstrapServers());
        try (Admin admin = Admin.create(client)) {
            admin.alterConsumerGroupOffsets(
                            "readers", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
        await("groups/readers", "orders");
        await("topics/orders/search", "\"problems\":[]");
    }

    /** Gives all rights on the topic, and waits until the broker knows the ACL. */
    void allowTopic(String principal) throws Exception {
        allow(principal, "TOPIC", "orders");
        await("acls?find=orders", principal);
    }

    private void allow(String principal, String kind, String name) throws Exception {
        String acl =
                "{'principal':'%s','operation':'ALL','kind':'%s','resource':'%s'}".formatted(principal, kind, name);
        change("acls", "{'add':[" + acl + "]}", "");
    }

    /** @param more fields that are added to the preview, each followed by a comma */
    private void change(String path, String wish, String more) throws Exception {
        Visit admin = visitBy("admin");
        String plan = admin.send(path, wish.replace('\'', '"')).body();
        String confirmed = "{" + more.replace('\'', '"') + plan.substring(1);
        assertThat(admin.send(path + "?apply", confirmed).body()).as(plan).contains("\"applied\":true");
    }

    /** The test's timeout ends the wait. */
    private void await(String path, String text) throws Exception {
        Visit admin = visitBy("admin");
        while (!admin.send(path, null).body().contains(text)) {
            Thread.sleep(50);
        }
    }

    private Visit visit(HttpClient client) {
        String scheme = login == Login.CERTIFICATE ? "https://" : "http://";
        return new Visit(
                client, scheme + broker.consoleEndpoint().orElseThrow() + "/api/", Map.of("X-Ottla-Console", "1"));
    }

    Visit visitBy(String user) throws Exception {
        Visit visit = visit(withoutCertificate);
        return switch (login) {
            case PASSWORD ->
                visit.with(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":" + user).getBytes(UTF_8)));
            case TOKEN -> visit.with("Authorization", "Bearer " + provider.accessToken(user));
            case SINGLE_SIGN_ON -> {
                SignOnBrowser browser = new SignOnBrowser(broker, provider);
                assertThat(browser.logIn(user).body()).contains("\"user\"");
                yield visit.with("Cookie", browser.cookies());
            }
            case CERTIFICATE ->
                visit(HttpClient.newBuilder().sslContext(tlsOf(user)).build());
        };
    }

    /** Without a certificate, the handshake fails. */
    boolean refusesWithoutLogin(String path, String body) throws InterruptedException {
        try {
            return visit(withoutCertificate).send(path, body).statusCode() == 401;
        } catch (IOException failed) {
            return login == Login.CERTIFICATE;
        }
    }

    private SSLContext tlsOf(String user) throws Exception {
        char[] password = TestStores.PASSWORD.toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(KeyStore.getInstance(folder.resolve(user + ".p12").toFile(), password), password);
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(folder.resolve("admin.p12.pem"))) {
            trusted.setCertificateEntry(
                    "broker", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    @Override
    public void close() {
        broker.close();
        provider.close();
    }
}
