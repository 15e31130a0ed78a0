package io.ottla.broker.observe.web;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values of the header {@code Host} that a server answers: addresses and known names. This stops sites whose name
 * resolves to the server's address (DNS rebinding).
 *
 * @param names the names, in lower case, that lead to the server; {@code localhost} always does
 */
public record KnownHosts(Set<String> names) {
    private static final Pattern HOST = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^:\\[\\]/@\\s]+)(?::[0-9]{1,5})?");
    private static final Pattern IP_V4 = Pattern.compile("[0-9]{1,3}(?:\\.[0-9]{1,3}){3}");

    /** @param header null if the request has none */
    public boolean contain(String header) {
        Matcher matcher = HOST.matcher(header == null ? "" : header);
        if (!matcher.matches()) {
            return false;
        }
        String name = matcher.group(1).toLowerCase(Locale.ROOT);
        return name.equals("localhost")
                || name.startsWith("[")
                || IP_V4.matcher(name).matches()
                || names.contains(name);
    }
}
