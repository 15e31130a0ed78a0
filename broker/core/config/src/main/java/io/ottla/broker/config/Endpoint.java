package io.ottla.broker.config;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A host and a port, as written in the settings. The host has not been resolved. */
public record Endpoint(String host, int port) {
    private static final int MAX_PORT = 65_535;

    /** An IPv6 address may end with the interface that leads to it, as in {@code fe80::1%eth0}. */
    private static final String FORM = "(?:\\[([0-9a-fA-F:.]+(?:%[^:\\[\\]]+)?)]|([^:\\[\\]]*)):([0-9]{1,5})";

    /** Reads {@code host:port}, {@code [ipv6]:port} or {@code :port}; empty for any other text. */
    public static Optional<Endpoint> parse(String text) {
        Matcher matcher = Pattern.compile(FORM).matcher(text);
        if (!matcher.matches() || Integer.parseInt(matcher.group(3)) > MAX_PORT) {
            return Optional.empty();
        }
        String host = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
        return Optional.of(new Endpoint(host, Integer.parseInt(matcher.group(3))));
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
