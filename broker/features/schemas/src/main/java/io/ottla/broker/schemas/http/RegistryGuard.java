package io.ottla.broker.schemas.http;

import io.ottla.broker.api.web.KnownHosts;
import io.ottla.broker.api.web.Sites;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps pages of other sites from using the registry through a user's browser.
 *
 * <p>Such a site may also point its own name at the registry (DNS rebinding). But programs reach a broker by names that
 * it cannot know, such as those of containers. So an unknown name in {@code Host} is refused only if a stranger could
 * own it, and the request may be a browser's.
 *
 * @param isOnlyLocal true if only this machine reaches the registry. Each request may then be a browser's
 */
record RegistryGuard(KnownHosts hosts, boolean isOnlyLocal) {
    /** Names that the public DNS does not have. */
    private static final Pattern PRIVATE_HOST =
            Pattern.compile("(?i)([\\w-]+|[\\w.-]+\\.(internal|local|localhost|svc|home\\.arpa))(:[0-9]{1,5})?");

    private static final Pattern MEDIA_TYPE =
            Pattern.compile("(?i)application/(json|octet-stream|vnd\\.schemaregistry(\\.v1)?\\+json)\\s*([;,].*)?");

    /** @param headers returns a header's value; null if the request lacks it */
    void check(String method, UnaryOperator<String> headers) {
        String host = Objects.requireNonNullElse(headers.apply("Host"), "localhost");
        if (!hosts.contain(host) && !PRIVATE_HOST.matcher(host).matches() && (isOnlyLocal || isOfBrowser(headers))) {
            throw new Refusal(
                    Reason.WRONG_HOST,
                    "This registry does not know the name that you used for it. " + KnownHosts.adviceFor(host));
        }
        Sites.Page page = new Sites.Page(
                method,
                host,
                headers.apply("Origin"),
                headers.apply("Sec-Fetch-Site"),
                headers.apply("Sec-Fetch-Mode"));
        if (page.isOfOtherSite(hosts)) {
            throw new Refusal(Reason.FORBIDDEN, "Pages of other sites cannot use the registry." + page.advice());
        }
        String type = headers.apply("Content-Type");
        // For any other change that passes here, a browser first asks the registry for permission, and gets none.
        if (method.equals("POST") && type == null && page.mayBeOfOtherOrigin()) {
            throw new Refusal(
                    Reason.FORBIDDEN,
                    "Pages of other sites cannot use the registry. If this page comes through your proxy, send the header 'Content-Type: application/json'.");
        }
        if ((method.equals("POST") || method.equals("PUT"))
                && type != null
                && !MEDIA_TYPE.matcher(type).matches()) {
            throw new Refusal(
                    Reason.WRONG_MEDIA_TYPE,
                    "HTTP 415 Unsupported Media Type. Send the header 'Content-Type: application/json'.");
        }
    }

    /** A page cannot remove the origin from a change. Node's {@code fetch} asks for the language {@code *}. */
    private static boolean isOfBrowser(UnaryOperator<String> headers) {
        return Stream.of("Origin", "Referer", "Sec-Fetch-Site").anyMatch(name -> headers.apply(name) != null)
                || !Objects.requireNonNullElse(headers.apply("Accept-Language"), "*")
                        .equals("*")
                || Objects.requireNonNullElse(headers.apply("User-Agent"), "").startsWith("Mozilla/");
    }
}
