package io.ottla.s3;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.Credentials;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.protocol.HttpContext;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;

/**
 * Chooses the proxy for the requests to one service, by their scheme: Java's system properties first, and then the usual
 * variables. The SDK's own choice takes the settings for {@code http} whatever the scheme is. Safe from any thread.
 */
final class Routes extends DefaultRoutePlanner {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(20);

    /** The callers' threads are the real limit. With a lower one, readers would wait for uploads. */
    private static final int CONNECTIONS_MAX = 1_000;

    private final UnaryOperator<String> variables;
    private volatile Optional<Proxy> last = Optional.empty();

    /** @param variables gives null for one that is not set */
    Routes(UnaryOperator<String> variables) {
        super(DefaultSchemePortResolver.INSTANCE);
        this.variables = variables;
    }

    /** Routes by the same settings, for another service. */
    Routes forAnotherService() {
        return new Routes(variables);
    }

    /** The proxy of the latest request. */
    Optional<Proxy> last() {
        return last;
    }

    /** A client of HTTP that takes these routes. */
    Apache5HttpClient.Builder client() {
        return Apache5HttpClient.builder()
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(SILENCE_TIMEOUT)
                .maxConnections(CONNECTIONS_MAX)
                .proxyConfiguration(ProxyConfiguration.builder()
                        .useSystemPropertyValues(false)
                        .useEnvironmentVariableValues(false)
                        .build())
                .httpRoutePlanner(this)
                .credentialsProvider((scope, context) -> loginFor(scope));
    }

    @Override
    protected HttpHost determineProxy(HttpHost target, HttpContext context) throws HttpException {
        Optional<Proxy> proxy = proxyFor(target);
        last = proxy;
        return proxy.map(Proxy::address).orElse(null);
    }

    private Optional<Proxy> proxyFor(HttpHost target) throws HttpException {
        String exempt = property("http.nonProxyHosts") + ","
                + nameThatIsSet("no_proxy").map(variables).orElse("");
        if (new NoProxy(exempt).covers(target.getHostName(), DefaultSchemePortResolver.INSTANCE.resolve(target))) {
            return Optional.empty();
        }
        String scheme = target.getSchemeName();
        String host = property(scheme + ".proxyHost");
        if (!host.isEmpty()) {
            String port = property(scheme + ".proxyPort");
            return Optional.of(Proxy.parse(port.isEmpty() ? host : host + ":" + port, scheme + ".proxyHost")
                    .withLogin(property(scheme + ".proxyUser"), property(scheme + ".proxyPassword")));
        }
        Optional<String> name = nameThatIsSet(scheme + "_proxy");
        return name.isEmpty()
                ? Optional.empty()
                : Optional.of(Proxy.parse(variables.apply(name.get()).strip(), name.get()));
    }

    private static String property(String name) {
        return System.getProperty(name, "").strip();
    }

    private Optional<String> nameThatIsSet(String lowerCase) {
        return Stream.of(lowerCase, lowerCase.toUpperCase(Locale.ROOT))
                .filter(name ->
                        !Objects.requireNonNullElse(variables.apply(name), "").isBlank())
                .findFirst();
    }

    /** Null for a server other than the proxy, which must not get its password. */
    private Credentials loginFor(AuthScope asking) {
        return last.filter(proxy -> new AuthScope(proxy.address()).match(asking) >= 0)
                .flatMap(Proxy::login)
                .orElse(null);
    }
}
