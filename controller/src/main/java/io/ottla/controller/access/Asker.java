package io.ottla.controller.access;

/**
 * The client whose rights are in question.
 *
 * @param principal its identity, such as {@code User:alice}
 * @param address its IP address as Java writes it, without the zone of an IPv6 address
 */
public record Asker(String principal, String address) {
    /** @param host an address in any form that an ACL may have */
    public static Asker at(String principal, String host) {
        return new Asker(principal, Hosts.canonical(host));
    }
}
