package io.ottla.s3;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hc.core5.net.InetAddressUtils;

/**
 * The hosts that are reached without a proxy, as {@code NO_PROXY} and {@code http.nonProxyHosts} list them. An entry is a
 * domain with all names below it, a pattern with stars, an address, or a network such as {@code 10.0.0.0/8}. It may end
 * with a port. No name is resolved.
 */
record NoProxy(String list) {
    private static final Pattern NETWORK = Pattern.compile("(.+)/(\\d{1,3})");

    boolean covers(String host, int port) {
        String name = bare(host.toLowerCase(Locale.ROOT));
        return Stream.of(list.toLowerCase(Locale.ROOT).split("[,|\\s]+"))
                // The last group of a bare address of IPv6 looks like a port.
                .map(entry -> InetAddressUtils.isIPv6(entry) ? entry : entry.replaceFirst(":" + port + "$", ""))
                .map(NoProxy::bare)
                .anyMatch(entry -> !entry.isEmpty() && (matchesName(entry, name) || matchesAddress(entry, name)));
    }

    private static String bare(String host) {
        return host.replaceAll("^\\.|[\\[\\]]|\\.$", "");
    }

    private static boolean matchesName(String entry, String host) {
        if (entry.contains("*")) {
            return host.matches(
                    Stream.of(entry.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
        }
        return host.equals(entry) || host.endsWith("." + entry);
    }

    private static boolean matchesAddress(String entry, String host) {
        Matcher network = NETWORK.matcher(entry);
        Optional<byte[]> first = literal(network.matches() ? network.group(1) : entry);
        Optional<byte[]> address = literal(host);
        if (first.isEmpty() || address.isEmpty() || first.get().length != address.get().length) {
            return false;
        }
        int freeBits = network.matches() ? Byte.SIZE * first.get().length - Integer.parseInt(network.group(2)) : 0;
        return new BigInteger(1, first.get())
                        .xor(new BigInteger(1, address.get()))
                        .bitLength()
                <= freeBits;
    }

    private static Optional<byte[]> literal(String text) {
        try {
            return InetAddressUtils.isIPv4(text) || InetAddressUtils.isIPv6(text)
                    ? Optional.of(InetAddress.getByName(text).getAddress())
                    : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }
}
