package io.ottla.broker.cli;

import java.util.Optional;

/** The version of Ottla, which the build writes into the jar. Classes that are not in a jar have none. */
final class Version {

    private Version() {}

    static String text() {
        return Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
                .orElse("(unpackaged)");
    }

    static String withJava() {
        return "Ottla " + text() + " (Java " + Runtime.version() + ")";
    }
}
