package io.ottla.s3;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.auth.Credentials;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;

/**
 * A proxy for HTTP. Its text names it in messages, without the login.
 *
 * @param source the variable or system property that names it
 */
record Proxy(HttpHost address, Optional<Credentials> login, String source) {
    private static final Pattern URL =
            Pattern.compile("(?i)(?:(?<scheme>https?)://)?(?:(?<user>[^:/]*)(?::(?!//)(?<password>.*))?@)?"
                    + "(?<host>[\\w.-]+|\\[[\\da-f:.]+])(?::(?<port>\\d{1,5}))?/?");
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    /** @throws HttpException without the text, which may hold a password */
    static Proxy parse(String text, String source) throws HttpException {
        Matcher url = URL.matcher(text);
        try {
            if (url.matches()) {
                String scheme =
                        Objects.requireNonNullElse(url.group("scheme"), "http").toLowerCase(Locale.ROOT);
                int defaultPort = scheme.equals("http") ? HTTP_PORT : HTTPS_PORT;
                int port = url.group("port") == null ? defaultPort : Integer.parseInt(url.group("port"));
                return new Proxy(new HttpHost(scheme, url.group("host"), port), Optional.empty(), source)
                        .withLogin(decoded(url.group("user")), decoded(url.group("password")));
            }
        } catch (IllegalArgumentException malformed) {
            // The port or an escape is wrong.
        }
        throw new HttpException(source + " must name a proxy for HTTP, such as http://host:3128");
    }

    private static String decoded(String text) {
        return text == null ? "" : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** @param user empty for none */
    Proxy withLogin(String user, String password) {
        return user.isEmpty()
                ? this
                : new Proxy(
                        address, Optional.of(new UsernamePasswordCredentials(user, password.toCharArray())), source);
    }

    @Override
    public String toString() {
        return "the proxy " + address.toHostString() + " of " + source;
    }
}
