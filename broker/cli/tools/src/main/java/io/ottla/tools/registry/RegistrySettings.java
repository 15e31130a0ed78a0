package io.ottla.tools.registry;

import io.ottla.broker.text.option.WrongUseException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;

/** The registry's addresses, logins and trust, from a client's settings. The keys are those of Confluent's clients. */
final class RegistrySettings {
    static final String URL = "schema.registry.url";
    static final String USER_INFO = "basic.auth.user.info";
    static final String UNREADABLE_LOGIN = "the login for SASL is missing or cannot be read; see sasl.jaas.config";

    private static final String PREFIX = "schema.registry.";
    private static final int DEFAULT_PORT = 8081;

    /**
     * @param header returns the value of the HTTP header. A token may change between two requests
     * @param waitsForChallenge true if it is sent only after status 401
     */
    record Login(Supplier<String> header, boolean waitsForChallenge) {
        static Login basic(String userInfo, boolean waitsForChallenge) {
            return new Login(
                    () -> "Basic " + Base64.getEncoder().encodeToString(userInfo.getBytes(StandardCharsets.UTF_8)),
                    waitsForChallenge);
        }

        String authorization() {
            return header.get();
        }

        @Override
        public String toString() {
            return "a login";
        }
    }

    private final AbstractConfig config;
    private final Map<String, Object> given;
    private final List<URI> ofSettings;
    private final List<URI> servers;
    private final Optional<OauthTokens> tokens;

    private RegistrySettings(Optional<String> option, AbstractConfig config) {
        this.config = config;
        this.given = config.originals();
        this.ofSettings = text(URL).map(urls -> parse(URL, urls)).orElse(List.of());
        this.servers = option.map(urls -> parse("--schema-registry", urls))
                .orElseGet(() -> ofSettings.isEmpty() ? onBrokers() : ofSettings);
        this.tokens = protocol().startsWith("SASL")
                        && config.getString("sasl.mechanism").equals("OAUTHBEARER")
                ? Optional.of(new OauthTokens(config))
                : Optional.empty();
    }

    /**
     * @param option the value of {@code --schema-registry}
     * @param given a client's settings, which may have variables of config providers
     */
    static RegistrySettings of(Optional<String> option, Map<?, ?> given) {
        ConfigDef keys = new ConfigDef().withClientSaslSupport();
        try {
            return new RegistrySettings(option, new AbstractConfig(keys, given, false));
        } catch (ConfigException wrong) {
            throw new WrongUseException(wrong.getMessage());
        }
    }

    /** The addresses of one registry, each without a slash at its end. */
    List<URI> servers() {
        return servers;
    }

    /**
     * The login that a server may get. The registry's own goes only to the URLs in the same settings. Without those,
     * it goes where that for the brokers may go: to their hosts, and encrypted if the brokers are.
     */
    Optional<Login> loginFor(URI server) {
        String host = server.getRawAuthority().replaceFirst(":\\d*$", "");
        boolean isLikeBroker = brokerHosts().anyMatch(host::equalsIgnoreCase)
                && (isHttps(server) || !protocol().endsWith("SSL"));
        boolean isNamed = ofSettings.stream().anyMatch(named -> originOf(named).equals(originOf(server)));
        Optional<Login> own = ownLogin();
        if (own.isPresent()) {
            return own.filter(login -> ofSettings.isEmpty() ? isLikeBroker : isNamed);
        }
        return isLikeBroker
                ? saslUserInfo().map(info -> Login.basic(info, true)).or(() -> saslToken(true))
                : Optional.empty();
    }

    private Optional<Login> saslToken(boolean waitsForChallenge) {
        return tokens.map(source -> new Login(source::authorization, waitsForChallenge));
    }

    private Optional<Login> ownLogin() {
        if (ofRegistry("basic.auth.credentials.source").equals(Optional.of("SASL_INHERIT"))) {
            return saslUserInfo().map(info -> Login.basic(info, false));
        }
        if (ofRegistry("bearer.auth.credentials.source").equals(Optional.of("SASL_OAUTHBEARER_INHERIT"))) {
            return saslToken(false);
        }
        Optional<String> token = ofRegistry("bearer.auth.token");
        if (token.isPresent() && !token.get().matches("\\p{Graph}+")) {
            throw new WrongUseException("bearer.auth.token has a blank or a character beyond ASCII");
        }
        return token.map(text -> new Login(() -> "Bearer " + text, false))
                .or(() -> ofRegistry(USER_INFO).map(info -> Login.basic(info, false)));
    }

    private Optional<String> saslUserInfo() {
        if (!protocol().startsWith("SASL")
                || !config.getString("sasl.mechanism").matches("PLAIN|SCRAM-.*")) {
            return Optional.empty();
        }
        try {
            Map<String, ?> options = JaasContext.loadClientContext(config.values())
                    .configurationEntries()
                    .getFirst()
                    .getOptions();
            return Optional.ofNullable(options.get("username")).map(name -> name + ":" + options.get("password"));
        } catch (IllegalArgumentException | SecurityException wrong) {
            // The parser's message may quote the password.
            throw new WrongUseException(UNREADABLE_LOGIN);
        }
    }

    SSLSocketFactory tlsSockets() {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(tls().values());
            return factory.sslContext().getSocketFactory();
        }
    }

    boolean verifiesHostName() {
        return !tls().getString("ssl.endpoint.identification.algorithm").isEmpty();
    }

    /** The keys {@code schema.registry.ssl.*}, or without any of them, those for the brokers. */
    private AbstractConfig tls() {
        boolean hasOwn = given.keySet().stream().anyMatch(key -> key.startsWith(PREFIX + "ssl."));
        return new AbstractConfig(
                new ConfigDef().withClientSslSupport(), hasOwn ? config.originalsWithPrefix(PREFIX) : given, false);
    }

    private List<URI> onBrokers() {
        String scheme = protocol().endsWith("SSL") ? "https://" : "http://";
        return parse(
                "--bootstrap-server",
                brokerHosts()
                        .distinct()
                        .map(host -> scheme + host + ":" + DEFAULT_PORT)
                        .collect(Collectors.joining(",")));
    }

    /** The hosts as in a URL. */
    private Stream<String> brokerHosts() {
        return text("bootstrap.servers").stream()
                .flatMap(servers -> Stream.of(servers.split(",")))
                .map(server -> Utils.getHost(server.strip()))
                .filter(Objects::nonNull)
                .map(host -> host.contains(":") ? "[" + host + "]" : host);
    }

    private String protocol() {
        return text("security.protocol").orElse("PLAINTEXT").toUpperCase(Locale.ROOT);
    }

    private Optional<String> ofRegistry(String key) {
        return text(PREFIX + key).or(() -> text(key));
    }

    private Optional<String> text(String key) {
        return Optional.ofNullable(given.get(key))
                .map(value -> value.toString().strip())
                .filter(value -> !value.isEmpty());
    }

    /** An error does not quote the text, since a password may stand in it. */
    private static List<URI> parse(String source, String urls) {
        if (urls.contains("@")) {
            throw new WrongUseException(
                    source + " takes no login; put " + USER_INFO + "=NAME:PASSWORD into the file of --command-config");
        }
        return Stream.of(urls.split(",", -1))
                .map(url -> urlOf(url.strip().replaceFirst("/+$", ""))
                        .orElseThrow(() -> new WrongUseException(
                                source + " gives no URL of a registry, such as http://localhost:8081")))
                .toList();
    }

    private static Optional<URI> urlOf(String text) {
        try {
            return Optional.of(new URI(text.contains("://") ? text : "http://" + text))
                    .filter(url -> url.toString().matches("(?i)https?://[^/?#]+[^?#]*") && url.getPort() < 1 << 16);
        } catch (URISyntaxException wrong) {
            return Optional.empty();
        }
    }

    private static String originOf(URI url) {
        return (url.getScheme() + "://" + url.getRawAuthority()).toLowerCase(Locale.ROOT);
    }

    static boolean isHttps(URI url) {
        return url.getScheme().equalsIgnoreCase("https");
    }
}
