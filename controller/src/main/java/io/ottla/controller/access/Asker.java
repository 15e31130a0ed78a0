package io.ottla.controller.access;

import java.util.Optional;

/**
 * The client whose rights are in question.
 *
 * @param principal its identity, such as {@code User:alice}
 * @param address its IP address as Java writes it, without the zone of an IPv6 address
 */
public record Asker(String principal, String address) {
    /**
     * @param host a host in any form that an ACL may have. A range, like {@code *}, stands for a client in it whose
     *     address no narrower host matches
     */
    public static Asker at(String principal, String host) {
        return new Asker(principal, Hosts.canonical(host));
    }

    /** Empty if the client's address is {@code *}. */
    Optional<AddressRange> addresses() {
        return address.contains("/") ? AddressRange.parse(address) : AddressRange.ofAddress(address);
    }
}
