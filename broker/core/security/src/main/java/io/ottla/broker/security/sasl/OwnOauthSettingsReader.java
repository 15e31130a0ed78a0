package io.ottla.broker.security.sasl;

import io.ottla.broker.security.oauth.OwnTokenSettings;
import io.ottla.broker.security.oauth.OwnTokenSettings.Client;
import io.ottla.broker.security.oauth.TokenTimes;
import io.ottla.controller.configdef.Secret;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Reads the settings for the OAUTHBEARER tokens with which this node logs in to other nodes. */
final class OwnOauthSettingsReader {
    private static final String PACKAGE = "org.apache.kafka.common.security.oauthbearer.";

    /** Kafka's classes that log in with tokens. They only serve as names, and are never loaded. */
    private static final Set<String> HANDLERS =
            Set.of(PACKAGE + "OAuthBearerLoginCallbackHandler", PACKAGE + "secured.OAuthBearerLoginCallbackHandler");

    private static final String FROM_FILES = PACKAGE + "FileJwtRetriever";
    private static final String FROM_ISSUERS = PACKAGE + "ClientCredentialsJwtRetriever";
    private static final List<String> RETRIEVERS = List.of(PACKAGE + "DefaultJwtRetriever", FROM_ISSUERS, FROM_FILES);

    private static final String ADDRESS = "sasl.oauthbearer.token.endpoint.url";
    private static final String RETRIEVER = "sasl.oauthbearer.jwt.retriever.class";
    private static final String ID = "sasl.oauthbearer.client.credentials.client.id";
    private static final String SECRET = "sasl.oauthbearer.client.credentials.client.secret";
    private static final String SCOPE = "sasl.oauthbearer.scope";

    /** Settings that make Kafka sign its request for a token instead of sending a secret. Ottla refuses them. */
    private static final List<String> ASSERTIONS =
            List.of("sasl.oauthbearer.assertion.file", "sasl.oauthbearer.assertion.claim.iss");

    /**
     * The default of two time limits: one for connecting to the issuer, and one for each pause before and within its
     * answer. The whole request for a token may take as long as both limits together. This node may request the token
     * while it connects to another node. So both limits together must be less than the time limit for connecting to
     * that node. Kafka has no limits by default.
     */
    private static final int TIMEOUT_MS = 4_000;

    private final SaslSettingsReader sasl;
    private final String jaasKey;
    private final MechanismModules modules;

    /** Older configurations have some of the settings in the options of the login module. */
    private final Map<String, String> options;

    OwnOauthSettingsReader(SaslSettingsReader sasl) {
        this.sasl = sasl;
        this.jaasKey = sasl.jaasKey(SaslMechanism.OAUTHBEARER);
        this.modules = sasl.modules(SaslMechanism.OAUTHBEARER);
        this.options = modules.joined().options();
    }

    /** Tells if Ottla supports the logins of this callback handler. */
    static boolean isKnown(String handler) {
        return HANDLERS.contains(handler);
    }

    /** Tells if the settings ask for more than {@link #read} has: unsigned tokens, assertions, or SASL extensions. */
    boolean needsKafkasClasses() {
        return !RETRIEVERS.contains(sasl.value(RETRIEVER))
                || ASSERTIONS.stream().anyMatch(key -> text(key).isPresent())
                || options.keySet().stream()
                        .anyMatch(option -> option.startsWith("extension_")
                                || (option.startsWith("unsecuredLogin")
                                        && text(ADDRESS).isEmpty()));
    }

    OwnTokenSettings read() {
        String text = text(ADDRESS)
                .orElseThrow(() -> new WrongKeyException(
                        "",
                        "this node has no token for its connections to others: set " + ADDRESS
                                + " to the https address of the issuer's token endpoint, or to a file"));
        URI address = new OauthSettingsReader(sasl).address(ADDRESS, text);
        boolean isFile = address.getScheme().equals("file");
        Object retriever = sasl.value(RETRIEVER);
        if (!RETRIEVERS.contains(retriever)) {
            throw sasl.wrongValue(RETRIEVER, retriever, String.join(", ", RETRIEVERS));
        }
        if (retriever.equals(isFile ? FROM_ISSUERS : FROM_FILES)) {
            throw sasl.wrongValue(RETRIEVER, retriever, "a class that fits the address in " + ADDRESS);
        }
        return new OwnTokenSettings(
                sasl.keyOf(ADDRESS),
                address,
                sasl.issuerTls(address),
                isFile ? Optional.empty() : Optional.of(client()),
                timeoutMs("sasl.login.connect.timeout.ms"),
                timeoutMs("sasl.login.read.timeout.ms"),
                times());
    }

    private Client client() {
        for (String key : ASSERTIONS) {
            if (text(key).isPresent()) {
                throw sasl.wrongValue(key, sasl.value(key), "not set, since nodes get their tokens by a secret");
            }
        }
        String id = text(ID).or(() -> option("clientId")).orElseThrow(() -> missing("an id", ID, "clientId"));
        Optional<String> secret = Optional.ofNullable((Secret) sasl.value(SECRET))
                .map(Secret::value)
                .filter(value -> !value.isBlank());
        return new Client(
                secret.isPresent() ? sasl.keyOf(SECRET) : modules.place(),
                id,
                secret.or(() -> option("clientSecret")).orElseThrow(() -> missing("a secret", SECRET, "clientSecret")),
                text(SCOPE).or(() -> option("scope")).orElse(""),
                sasl.isTrue(Client.ENCODE_KEY));
    }

    private WrongKeyException missing(String what, String key, String option) {
        return new WrongKeyException(
                "",
                "this node needs " + what + " to get tokens: set " + key + ", or the option " + option + " in "
                        + jaasKey);
    }

    private TokenTimes times() {
        return new TokenTimes(
                (Double) sasl.value("sasl.login.refresh.window.factor"),
                (Double) sasl.value("sasl.login.refresh.window.jitter"),
                TimeUnit.SECONDS.toMillis((Short) sasl.value("sasl.login.refresh.min.period.seconds")),
                TimeUnit.SECONDS.toMillis((Short) sasl.value("sasl.login.refresh.buffer.seconds")),
                positive("sasl.login.retry.backoff.ms"),
                positive("sasl.login.retry.backoff.max.ms"));
    }

    private int timeoutMs(String name) {
        return sasl.value(name) == null ? TIMEOUT_MS : positive(name);
    }

    private int positive(String name) {
        long number = ((Number) sasl.value(name)).longValue();
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw sasl.wrongValue(name, number, "1 to " + Integer.MAX_VALUE);
        }
        return (int) number;
    }

    private Optional<String> text(String name) {
        return Optional.ofNullable((String) sasl.value(name)).map(String::strip).filter(text -> !text.isEmpty());
    }

    private Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name)).map(String::strip).filter(text -> !text.isEmpty());
    }
}
