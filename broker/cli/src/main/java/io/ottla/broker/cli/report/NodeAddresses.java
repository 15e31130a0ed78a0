package io.ottla.broker.cli.report;

import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.peer.PeerAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Finds a node's addresses in its settings, which may be too wrong for a start. */
public record NodeAddresses(Map<String, String> settings) {
    /** The listeners for clients that fit this login: where they are bound, and then as they are advertised. */
    public List<PeerAddress> of(ClientSecurity security) {
        String protocol =
                (security.login().isPresent() ? "SASL_" : "") + (security.tls().isPresent() ? "SSL" : "PLAINTEXT");
        List<String> ofControllers =
                items("controller.listener.names").map(NodeAddresses::upper).toList();
        return Stream.concat(items("listeners"), items("advertised.listeners"))
                .map(listener -> listener.split("://", 2))
                .filter(parts -> parts.length == 2 && !ofControllers.contains(upper(parts[0])))
                .filter(parts -> protocolOf(upper(parts[0])).equals(protocol))
                .flatMap(parts -> Endpoint.parse(parts[1]).stream())
                .filter(at -> at.port() > 0)
                .map(at -> new PeerAddress(at.host().matches("|0\\.0\\.0\\.0|::") ? "localhost" : at.host(), at.port()))
                .distinct()
                .toList();
    }

    private String protocolOf(String listener) {
        return items("listener.security.protocol.map")
                .map(NodeAddresses::upper)
                .filter(pair -> pair.startsWith(listener + ":"))
                .map(pair -> pair.substring(listener.length() + 1))
                .findFirst()
                .orElse(listener);
    }

    private Stream<String> items(String key) {
        return Stream.of(settings.getOrDefault(key, "").split(",", -1)).map(String::strip);
    }

    private static String upper(String name) {
        return name.toUpperCase(Locale.ROOT);
    }
}
