package io.ottla.controller.access;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A range of IP addresses in CIDR notation, such as {@code 10.0.0.0/8} or {@code 2001:db8::/32} (KIP-1276). IPv4 and
 * IPv6 are apart, so {@code ::/0} contains no IPv4 address.
 *
 * <p>The parser takes the spellings that Kafka takes. It reads only text, and asks neither DNS nor the machine.
 *
 * @param addressBits 32 for IPv4, and 128 for IPv6
 * @param prefix the bits that all addresses of the range begin with, for example 10 for {@code 10.0.0.0/8}
 */
public record AddressRange(int addressBits, int prefixLength, BigInteger prefix) {
    static final int IPV4_BITS = 32;
    static final int IPV6_BITS = 128;

    private static final int GROUPS = 8;
    private static final int GROUP_BITS = 16;
    private static final int HEX = 16;
    private static final int BYTE_MAX = 255;

    /** The first 96 bits of an IPv4-mapped address, such as {@code ::ffff:10.0.0.1}. */
    private static final BigInteger MAPPED_PREFIX = BigInteger.valueOf(0xffff);

    private static final BigInteger AFTER_MAPPED =
            MAPPED_PREFIX.add(BigInteger.ONE).shiftLeft(IPV4_BITS);

    private static final Pattern IPV4 = Pattern.compile("(\\d{1,3}\\.){3}\\d{1,3}");
    private static final Pattern IPV4_PREFIX_LENGTH = Pattern.compile("\\d{1,2}");
    private static final Pattern GROUP = Pattern.compile("0*(\\p{XDigit}{1,4})");

    /** Inside an IPv6 address, Java limits the length of all four numbers together. */
    private static final Pattern IPV4_IN_IPV6 = Pattern.compile("(?=.{7,15}$)(\\d+\\.){3}\\d+");

    /** Returns empty unless the text is a valid range. Bits after the prefix are ignored: 10.1.2.3/8 is 10.0.0.0/8. */
    public static Optional<AddressRange> parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            return Optional.empty();
        }
        return ofAddress(text.substring(0, slash)).flatMap(address -> address.widenedTo(text.substring(slash + 1)));
    }

    /** Returns the range that has only this address, or empty if the text is no address. */
    static Optional<AddressRange> ofAddress(String text) {
        if (text.indexOf(':') >= 0) {
            // Java shows a client with an IPv4-mapped address as an IPv4 client, so Kafka refuses such ranges.
            return ipv6(withoutBracketsAndZone(text))
                    .filter(address -> !address.shiftRight(IPV4_BITS).equals(MAPPED_PREFIX))
                    .map(address -> new AddressRange(IPV6_BITS, IPV6_BITS, address));
        }
        return IPV4.matcher(text).matches()
                ? ipv4(text).map(address -> new AddressRange(IPV4_BITS, IPV4_BITS, address))
                : Optional.empty();
    }

    /** Returns the range that has only this address, of 4 or 16 bytes. */
    public static AddressRange of(byte[] bytes) {
        int bits = bytes.length * Byte.SIZE;
        return new AddressRange(bits, bits, new BigInteger(1, bytes));
    }

    /** Returns the range of all addresses of IPv4 or IPv6. */
    static AddressRange all(int addressBits) {
        return new AddressRange(addressBits, 0, BigInteger.ZERO);
    }

    /** Returns the range with a shorter prefix that contains this range. */
    public AddressRange widenedTo(int length) {
        return new AddressRange(addressBits, length, prefix.shiftRight(prefixLength - length));
    }

    private Optional<AddressRange> widenedTo(String lengthText) {
        if (addressBits == IPV4_BITS && !IPV4_PREFIX_LENGTH.matcher(lengthText).matches()) {
            return Optional.empty();
        }
        try {
            int length = Integer.parseInt(lengthText);
            return length >= 0 && length <= prefixLength ? Optional.of(widenedTo(length)) : Optional.empty();
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }

    /** Returns the range's first address, and the next address after the range if there is one. */
    Stream<AddressRange> edges() {
        return Stream.of(prefix, prefix.add(BigInteger.ONE))
                .filter(start -> start.bitLength() <= prefixLength)
                .map(start -> start.shiftLeft(addressBits - prefixLength))
                // No client has an IPv4-mapped address.
                .map(start -> start.shiftRight(IPV4_BITS).equals(MAPPED_PREFIX) ? AFTER_MAPPED : start)
                .map(start -> new AddressRange(addressBits, addressBits, start));
    }

    /** Returns the first address as Java writes that of a client. */
    String firstAddress() {
        BigInteger address = prefix.shiftLeft(addressBits - prefixLength);
        boolean isIpv4 = addressBits == IPV4_BITS;
        int partBits = isIpv4 ? Byte.SIZE : GROUP_BITS;
        StringJoiner text = new StringJoiner(isIpv4 ? "." : ":");
        for (int shift = addressBits - partBits; shift >= 0; shift -= partBits) {
            int part = address.shiftRight(shift).intValue() & ((1 << partBits) - 1);
            text.add(isIpv4 ? Integer.toString(part) : Integer.toHexString(part));
        }
        return text.toString();
    }

    /** For example, {@code [fe80::1%eth0]} becomes {@code fe80::1}. */
    private static String withoutBracketsAndZone(String text) {
        String address = text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
        int zone = address.indexOf('%');
        return zone >= 0 && zone < address.length() - 1 ? address.substring(0, zone) : address;
    }

    /** @param text four decimal numbers with dots between them */
    private static Optional<BigInteger> ipv4(String text) {
        long address = 0;
        for (String part : text.split("\\.", -1)) {
            int value = Integer.parseInt(part);
            if (value > BYTE_MAX) {
                return Optional.empty();
            }
            address = (address << Byte.SIZE) | value;
        }
        return Optional.of(BigInteger.valueOf(address));
    }

    private static Optional<BigInteger> ipv6(String text) {
        int tailStart = text.lastIndexOf(':') + 1;
        String tail = text.substring(tailStart);
        if (IPV4_IN_IPV6.matcher(tail).matches()) {
            // The IPv4 address stands for the last two groups.
            return ipv6(text.substring(0, tailStart) + "0:0")
                    .flatMap(head -> ipv4(tail).map(head::or));
        }
        List<String> groups = groupsOf(text);
        BigInteger address = BigInteger.ZERO;
        for (String group : groups) {
            Matcher digits = GROUP.matcher(group);
            if (groups.size() != GROUPS || !digits.matches()) {
                return Optional.empty();
            }
            address = address.shiftLeft(GROUP_BITS).or(new BigInteger(digits.group(1), HEX));
        }
        return Optional.of(address);
    }

    /** Splits an IPv6 address at its colons. A double colon stands for at least one group of zeros. */
    private static List<String> groupsOf(String text) {
        int gap = text.indexOf("::");
        if (gap < 0) {
            return List.of(text.split(":", -1));
        }
        List<String> groups = new ArrayList<>(split(text.substring(0, gap)));
        List<String> end = split(text.substring(gap + 2));
        groups.addAll(Collections.nCopies(Math.max(1, GROUPS - groups.size() - end.size()), "0"));
        groups.addAll(end);
        return Collections.unmodifiableList(groups);
    }

    private static List<String> split(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(":", -1));
    }
}
