package io.ottla.broker.api.web;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values of the header {@code Host} that a server answers: addresses and known names. This stops sites whose name
 * resolves to the server's address (DNS rebinding).
 *
 * @param names the names, in lower case, that the node's listeners have; {@code localhost} always counts
 * @param further the entries of {@value #KEY}, in lower case. Each is a host, and may have a port
 */
public record KnownHosts(Set<String> names, Set<String> further) {
    /** The key for names that lead to a node through a proxy, or by an alias. */
    public static final String KEY = "ottla.http.host.names";

    private static final Pattern HOST = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[\\w.-]{1,253})(?::[0-9]{1,5})?");
    private static final Pattern IP_V4 = Pattern.compile("[0-9]{1,3}(?:\\.[0-9]{1,3}){3}");

    /** Returns the host of a text such as {@code name} or {@code name:port}, in lower case. Empty for any other text. */
    public static Optional<String> nameIn(String text) {
        Matcher matcher = HOST.matcher(text == null ? "" : text);
        return matcher.matches() ? Optional.of(matcher.group(1).toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    /** @param header null if the request has none */
    public boolean contain(String header) {
        return nameIn(header).filter(this::isKnown).isPresent();
    }

    private boolean isKnown(String name) {
        return name.equals("localhost")
                || name.startsWith("[")
                || IP_V4.matcher(name).matches()
                || names.contains(name)
                || further.stream().anyMatch(entry -> entry.equals(name) || entry.startsWith(name + ":"));
    }

    /** The remedy for a header that is unknown. */
    public static String adviceFor(String header) {
        return nameIn(header)
                .map(name -> "If the name is yours, add " + name + " to " + KEY + " and restart the broker.")
                .orElse("Send an address or a host name in the header Host.");
    }
}
