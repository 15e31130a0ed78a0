package io.ottla.controller.access;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses a few addresses at which a user gets all the answers that the ACLs give it anywhere. Immutable.
 *
 * <p>The user's own hosts cut the addresses into stretches, in each of which its own ACLs say the same. A stretch needs
 * one sample for each answer of the ACLs for {@code User:*}, however many hosts those name.
 */
public final class AddressSamples {
    private static final Comparator<AddressRange> ORDER =
            Comparator.comparingInt(AddressRange::addressBits).thenComparing(AddressRange::prefix);

    /** The first addresses of the stretches that the hosts of {@code User:*} make, by their answer. */
    private final Map<Object, NavigableSet<AddressRange>> startsByAnswer = new HashMap<>();

    /**
     * @param sharedHosts the hosts in the ACLs for {@code User:*}
     * @param answerAt returns what these ACLs say at an address, such as a list of {@link Ruling}s. A denial must differ
     *     from the lack of a grant
     */
    public AddressSamples(Collection<String> sharedHosts, Function<String, ?> answerAt) {
        starts(sharedHosts)
                .forEach(start -> startsByAnswer
                        .computeIfAbsent(answerAt.apply(start.firstAddress()), unused -> new TreeSet<>(ORDER))
                        .add(start));
    }

    /** Returns the samples for a user whose ACLs have these hosts. */
    public Stream<String> with(Collection<String> ownHosts) {
        return starts(ownHosts)
                .flatMap(start -> Stream.concat(
                        Stream.of(start), startsByAnswer.values().stream().map(shared -> shared.ceiling(start))))
                .filter(Objects::nonNull)
                .distinct()
                .map(AddressRange::firstAddress);
    }

    private static Stream<AddressRange> starts(Collection<String> hosts) {
        return Stream.concat(
                        Stream.of(AddressRange.all(AddressRange.IPV4_BITS), AddressRange.all(AddressRange.IPV6_BITS)),
                        hosts.stream().flatMap(host -> Hosts.addressesOf(host).stream()))
                .flatMap(AddressRange::edges)
                .distinct();
    }
}
