package io.ottla.controller.configdef;

import io.ottla.controller.access.AddressRange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The racks of clients by their addresses: the value of {@value #KEY}, such as {@code 10.1.0.0/16:a,fd00:2::/32:b}. If
 * several ranges contain an address, the range with the longest prefix wins. Immutable.
 */
public final class RackRanges {
    public static final String KEY = "ottla.client.rack.ranges";
    public static final String ALLOWED = "RANGE:RACK with commas between, such as 10.1.0.0/16:a,fd00:2::/32:b";

    /** Both parts may have colons, so the range ends with its prefix length. */
    private static final Pattern ENTRY = Pattern.compile("([^/\\s]+/\\d+)\\s*+:\\s*+(\\S.*)");

    /** Finds a further entry in what should be the name of a rack. */
    private static final Pattern NEXT_ENTRY = Pattern.compile("/\\d++\\s*+:");

    private final Map<AddressRange, String> racks;

    /** The prefix lengths of the ranges, the longest first. */
    private final List<Integer> prefixLengths;

    private RackRanges(Map<AddressRange, String> racks) {
        this.racks = racks;
        this.prefixLengths = racks.keySet().stream()
                .map(AddressRange::prefixLength)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** @throws IllegalArgumentException for a wrong entry; the message says what is wrong with that entry */
    public static RackRanges parse(String text) {
        Map<AddressRange, String> racks = new HashMap<>();
        for (String entry : text.split(",", -1)) {
            if (!entry.isBlank()) {
                add(entry.strip(), racks);
            }
        }
        return new RackRanges(racks);
    }

    private static void add(String entry, Map<AddressRange, String> racks) {
        Matcher parts = ENTRY.matcher(entry);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + entry + "' is not a range with its prefix length, a colon and a rack");
        }
        String rack = parts.group(2);
        if (NEXT_ENTRY.matcher(rack).find()) {
            throw new IllegalArgumentException("'" + entry + "' lacks a comma");
        }
        AddressRange range = AddressRange.parse(parts.group(1))
                .orElseThrow(
                        () -> new IllegalArgumentException("'" + parts.group(1) + "' is not a range of IP addresses"));
        String other = racks.putIfAbsent(range, rack);
        if (other != null && !other.equals(rack)) {
            throw new IllegalArgumentException(
                    "'" + parts.group(1) + "' is in two racks, '" + other + "' and '" + rack + "'");
        }
    }

    public boolean isEmpty() {
        return racks.isEmpty();
    }

    /** Returns empty if no range contains the address, which has 4 or 16 bytes. */
    public Optional<String> rackOf(byte[] address) {
        AddressRange own = AddressRange.of(address);
        return prefixLengths.stream()
                .filter(length -> length <= own.addressBits())
                .map(length -> racks.get(own.widenedTo(length)))
                .filter(Objects::nonNull)
                .findFirst();
    }
}
