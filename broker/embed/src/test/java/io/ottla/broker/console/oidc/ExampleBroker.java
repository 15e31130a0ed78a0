package io.ottla.broker.console.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.console.ConsoleKeys;
import io.ottla.broker.console.request.Query;
import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** For tests: a broker with the settings of an example in {@code docs/providers.md}, and the checks for each example. */
final class ExampleBroker implements AutoCloseable {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private final LoginPage provider;
    private final Settings settings;
    private final Ottla broker;

    /** @param example the settings from the page, with the addresses of the test's provider */
    ExampleBroker(String example, LoginPage provider) throws IOException {
        assertThat(example)
                .as("no test may ask a real provider")
                .doesNotContainPattern("https?://(?!127[.]0[.]0[.]1:)");
        Properties keys = new Properties();
        keys.load(new StringReader(example));
        Settings.Builder builder = Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "OAUTHBEARER,PLAIN")
                .set("listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_admin=admin;")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin")
                .set("ottla.console.listener", ":0");
        keys.stringPropertyNames().forEach(key -> builder.set(key, keys.getProperty(key)));
        this.provider = provider;
        this.settings = builder.build();
        this.broker = Ottla.start(settings);
    }

    /** Returns the first block in a language below a heading of the page. */
    static String block(String heading, String language) throws IOException {
        String page = Files.readString(Checkout.root().resolve("docs/providers.md"));
        return page.split("# " + heading + "\n", -1)[1]
                .split("```" + language + "\n", -1)[1]
                .split("```", -1)[0];
    }

    /** Logs {@code ann} in, and checks the name that the broker gives her. */
    SignOnBrowser logIn(String name) throws Exception {
        SignOnBrowser browser = new SignOnBrowser(broker, provider);
        assertThat(browser.logIn("ann").body()).isEqualTo("{\"user\":\"" + name + "\"}");
        return browser;
    }

    /** Checks that both a grant and a denial for a group of the browser's user apply. */
    void checkAcls(SignOnBrowser browser, String group) throws Exception {
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=admin password=admin;"))) {
            admin.createAcls(List.of(
                            acl("denied", group, AclPermissionType.DENY),
                            acl("granted", group, AclPermissionType.ALLOW),
                            acl("denied", "User:*", AclPermissionType.ALLOW),
                            acl("public", "User:*", AclPermissionType.ALLOW)))
                    .all()
                    .get();
            for (String topic : List.of("denied", "granted", "public")) {
                admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                        .all()
                        .get();
            }
        }
        String topics = "";
        while (!topics.contains("\"public\"")) {
            Thread.sleep(50);
            topics = browser.get("api/topics").body();
        }
        assertThat(topics).doesNotContain("\"denied\"").contains("\"granted\"");
    }

    private static AclBinding acl(String topic, String principal, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.ALL, permission));
    }

    /** Lets a session's token expire twice on the console's clock, and shows each new token to the broker. Returns the last one. */
    String checkRenewals(String name) throws Exception {
        AtomicLong clockMs = new AtomicLong(System.currentTimeMillis());
        SingleSignOn signOn = new SingleSignOn(
                ConsoleKeys.signOn(SettingsBridge.unwrap(settings)).orElseThrow(),
                ConsoleKeys.source(SettingsBridge.unwrap(settings)).tokenRules(),
                clockMs::get);
        URI page = URI.create("http://" + broker.consoleEndpoint().orElseThrow() + "/");
        SingleSignOn.Begun begun = signOn.begin(page, List.of());
        Query callback = Query.parse(provider.logIn(begun.providerPage(), "ann"));
        Grant grant = signOn.finish(page, callback, List.of(begun.browserKey()), (before, next) -> {});
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (int renewal = 0; renewal < 2; renewal++) {
                String before = grant.token();
                clockMs.set(Math.max(clockMs.get(), grant.tokens().expiresMs()) + Grant.PAUSE_MS);
                String token = grant.token();
                HttpRequest request = HttpRequest.newBuilder(page.resolve("api/me"))
                        .header("Authorization", "Bearer " + token)
                        .build();
                assertThat(token).isNotEqualTo(before);
                assertThat(http.send(request, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains("\"user\":\"" + name + "\"");
            }
        }
        return grant.tokens().bearer().value();
    }

    @Override
    public void close() {
        broker.close();
    }
}
