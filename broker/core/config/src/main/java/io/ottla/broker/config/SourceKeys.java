package io.ottla.broker.config;

import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.OttlaConfigKeys;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of the keys {@code ottla.mirror.NAME.*}, by which a broker is the client of another cluster. */
public final class SourceKeys {
    /** The first group is the name of the source, and the second is the key of a client. */
    public static final Pattern KEY = Pattern.compile("ottla\\.mirror\\.([\\w-]{1,64})\\.(.+)");

    public static final String SERVERS = "bootstrap.servers";
    public static final String PROTOCOL = "security.protocol";

    private static final Set<String> OF_CLIENTS_ONLY = Set.of(SERVERS, PROTOCOL, "sasl.mechanism");

    private SourceKeys() {}

    /** The client's key within a key of a source. Empty for any other key, and for a client's key without a use. */
    public static Optional<String> clientKeyOf(String key) {
        if (!key.startsWith(OttlaConfigKeys.OF_MIRRORS)) {
            return Optional.empty();
        }
        Matcher parts = KEY.matcher(key);
        return parts.matches() ? Optional.of(parts.group(2)).filter(SourceKeys::isUsed) : Optional.empty();
    }

    /** True if the broker uses this key of a client. */
    public static boolean isUsed(String clientKey) {
        boolean isOfSecurity = clientKey.startsWith("ssl.") || clientKey.startsWith("sasl.");
        return OF_CLIENTS_ONLY.contains(clientKey)
                || (isOfSecurity && ConfigDefinitions.broker().find(clientKey).isPresent());
    }
}
