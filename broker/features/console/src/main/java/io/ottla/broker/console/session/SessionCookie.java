package io.ottla.broker.console.session;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The cookie with the token of a session, for one address of the console as the browser sees it.
 *
 * <ul>
 *   <li>Browsers share cookies among all ports of a host. So the name has the port, and the consoles of several nodes
 *       do not replace each other's cookies.
 *   <li>The cookie has no {@code Path}. The browser then takes the folder of the login's address, which includes the
 *       prefix of a proxy.
 *   <li>{@code SameSite=Strict} breaks no link from another site, since only the page's own requests need the cookie.
 * </ul>
 */
public record SessionCookie(int port, boolean isSecure) {
    private static final String PREFIX = "ottla-session-";
    private static final String SIGN_ON_PREFIX = "ottla-sign-on-";
    private static final Pattern ORIGIN = Pattern.compile("http(s)?://.*?(?::(\\d{1,5}))?");
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    /**
     * Returns the cookie for the sender of a POST. Browsers tell the scheme and port that they use, whatever a proxy
     * changes.
     *
     * @param origin the header {@code Origin}; null if the request has none
     * @param otherwise the cookie for a request without that header
     */
    public static SessionCookie of(String origin, SessionCookie otherwise) {
        Matcher parts = ORIGIN.matcher(origin == null ? "" : origin);
        if (!parts.matches()) {
            return otherwise;
        }
        boolean isSecure = parts.group(1) != null;
        int usualPort = isSecure ? HTTPS_PORT : HTTP_PORT;
        return new SessionCookie(parts.group(2) == null ? usualPort : Integer.parseInt(parts.group(2)), isSecure);
    }

    /** Returns the tokens in the headers {@code Cookie}. Some may belong to other consoles on the same host. */
    public static List<String> tokensIn(List<String> headers) {
        return valuesIn(headers, PREFIX);
    }

    /** Like {@link #tokensIn}, for the cookies of {@link #ofSignOn}. */
    public static List<String> signOnKeysIn(List<String> headers) {
        return valuesIn(headers, SIGN_ON_PREFIX);
    }

    private static List<String> valuesIn(List<String> headers, String prefix) {
        return headers.stream()
                .flatMap(header -> Arrays.stream(header.split(";", -1)))
                .map(String::strip)
                .filter(cookie -> cookie.startsWith(prefix))
                .map(cookie -> cookie.substring(cookie.indexOf('=') + 1))
                .toList();
    }

    /** The value of {@code Set-Cookie} that gives a browser this token until the browser is closed. */
    public String with(String token) {
        return header(PREFIX, token);
    }

    /** The value of {@code Set-Cookie} that binds a single sign-on to the browser, until its session begins. */
    public String ofSignOn(String browserKey, long lifeMs) {
        return header(SIGN_ON_PREFIX, browserKey) + "; Max-Age=" + lifeMs / 1000;
    }

    private String header(String prefix, String value) {
        return prefix + port + "=" + value + "; HttpOnly; SameSite=Strict" + (isSecure ? "; Secure" : "");
    }

    /** The value of {@code Set-Cookie} that removes the cookie. */
    public String removal() {
        return with("") + "; Max-Age=0";
    }
}
