package io.ottla.broker.text.option.profile;

import java.util.Optional;

/**
 * The way to one cluster, under a name.
 *
 * @param bootstrapServer addresses, separated by commas
 * @param commandConfig the path of a client's settings for TLS and the login
 */
public record Profile(String name, String bootstrapServer, Optional<String> commandConfig) {
    public static final String NAME_RULE = "a name has letters from a to z, digits, '.', '_' and '-'";

    public static boolean isName(String text) {
        return text.matches("[A-Za-z0-9][A-Za-z0-9._-]*");
    }

    /** The line for standard error, before a command changes something in this profile's cluster. */
    public String notice() {
        return "using the profile " + name + " at " + bootstrapServer;
    }
}
