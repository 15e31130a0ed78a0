package io.ottla.broker.config;

import io.ottla.broker.api.web.KnownHosts;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the names by which clients may reach a node's console, its schema registry and its control for tests. */
public final class HostNames {
    private HostNames() {}

    /** @param server the address that one of them listens on */
    public static KnownHosts of(NodeConfig settings, Endpoint server) {
        return new KnownHosts(
                settings.network().hostNames(server), further(settings.configs().given()));
    }

    /** Throws a {@link SettingsException} for an entry that is no host. */
    static Set<String> further(Map<String, String> given) {
        String text = given.getOrDefault(KnownHosts.KEY, "");
        Set<String> entries = Arrays.stream(text.split(",", -1))
                .map(entry -> entry.strip().toLowerCase(Locale.ROOT))
                .filter(entry -> !entry.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
        // A method reference would load KnownHosts at every start, even without entries.
        if (entries.stream().anyMatch(entry -> KnownHosts.nameIn(entry).isEmpty())) {
            throw SettingsException.wrong(
                    KnownHosts.KEY,
                    text,
                    "a list of host or host:port, such as ottla,console.example.org:8443, without a scheme, a path or a wildcard");
        }
        return entries;
    }
}
