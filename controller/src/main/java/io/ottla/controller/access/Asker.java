package io.ottla.controller.access;

import java.util.Optional;

/**
 * The client whose rights are in question.
 *
 * @param principal its identity, such as {@code User:alice}
 * @param address its IP address as Java writes it. A link-local address ends with its zone, as in {@code
 *     fe80:0:0:0:0:0:0:1%2}
 * @param groups the groups in its token
 */
public record Asker(String principal, String address, UserGroups groups) {
    /** A client without groups. */
    public Asker(String principal, String address) {
        this(principal, address, UserGroups.NONE);
    }

    /**
     * @param host a host in any form that an ACL may have. A range, like {@code *}, stands for a client in it whose
     *     address no narrower host matches
     */
    public static Asker at(String principal, String host) {
        return new Asker(principal, Hosts.canonical(host));
    }

    /** The same client, as a member of these groups. */
    public Asker in(UserGroups others) {
        return new Asker(principal, address, others);
    }

    /** Empty if the address has no zone. */
    Optional<String> addressWithoutZone() {
        int zone = address.indexOf('%');
        return zone < 0 ? Optional.empty() : Optional.of(address.substring(0, zone));
    }

    /** Empty if the client's address is {@code *}. */
    Optional<AddressRange> addresses() {
        return address.contains("/") ? AddressRange.parse(address) : AddressRange.ofAddress(address);
    }
}
