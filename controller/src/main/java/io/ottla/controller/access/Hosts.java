package io.ottla.controller.access;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The hosts of ACLs. A host is {@code *}, one IP address, or a range such as {@code 10.0.0.0/8}. Any other text, such as
 * a name or an invalid range, matches no client.
 */
public final class Hosts {
    private static final int GROUPS = 8;
    private static final int HEX = 16;
    private static final int DIGITS_MAX = 4;

    /** The form in which Java writes the address of a client. */
    private static final Pattern CLIENT_ADDRESS =
            Pattern.compile("((0|[1-9]\\d*)\\.){3}(0|[1-9]\\d*)|(\\p{XDigit}{1,4}:){7}\\p{XDigit}{1,4}");

    /** The form in which Java writes a client's link-local address. */
    private static final Pattern WITH_ZONE = Pattern.compile("(\\p{XDigit}{1,4}:){7}\\p{XDigit}{1,4}%[^/]+");

    private Hosts() {}

    /** Tells if a host is a valid range of addresses. */
    public static boolean isRange(String host) {
        return AddressRange.parse(host).isPresent();
    }

    /** Tells if a new ACL may have this host. As in Kafka, any text without a slash passes, unless it is empty. */
    public static boolean isValid(String host) {
        return host.contains("/") ? isRange(host) : !host.isEmpty();
    }

    public static boolean matchesAnyClient(String host) {
        return host.equals(Acl.WILDCARD)
                || addressesOf(host).isPresent()
                || WITH_ZONE.matcher(host).matches();
    }

    /** Returns the addresses that a host matches. Empty for {@code *} too. */
    static Optional<AddressRange> addressesOf(String host) {
        String address = canonical(host);
        return CLIENT_ADDRESS.matcher(address).matches() ? AddressRange.ofAddress(address) : AddressRange.parse(host);
    }

    /**
     * Returns an IPv6 address in Java's form, so that it equals the address of a client. For example, {@code ::1} becomes
     * {@code 0:0:0:0:0:0:0:1}. Any other host stays unchanged, also a range.
     */
    static String canonical(String host) {
        if (host.indexOf(':') < 0) {
            return host;
        }
        int gap = host.indexOf("::");
        List<String> groups = new ArrayList<>(groups(gap < 0 ? host : host.substring(0, gap)));
        if (gap >= 0) {
            List<String> end = groups(host.substring(gap + 2));
            groups.addAll(Collections.nCopies(Math.max(0, GROUPS - groups.size() - end.size()), "0"));
            groups.addAll(end);
        }
        return groups.size() == GROUPS && groups.stream().allMatch(Hosts::isNumber)
                ? groups.stream()
                        .map(group -> Integer.toHexString(Integer.parseInt(group, HEX)))
                        .collect(Collectors.joining(":"))
                : host;
    }

    private static List<String> groups(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(":", -1));
    }

    private static boolean isNumber(String group) {
        return !group.isEmpty()
                && group.length() <= DIGITS_MAX
                && group.chars().allMatch(digit -> Character.digit(digit, HEX) >= 0);
    }
}
