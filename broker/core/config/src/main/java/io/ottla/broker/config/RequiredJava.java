package io.ottla.broker.config;

/**
 * Tells a program on an older Java which Java the broker needs. Internal: it is public only for the package of clusters.
 *
 * <p>Java 17 loads the classes of the jar for embedding, so that projects can compile against them. Each way to a broker
 * therefore calls {@link #check} before it uses anything of Java 25.
 */
public final class RequiredJava {
    private static final int VERSION_MIN = 25;

    private RequiredJava() {}

    /** @throws IllegalStateException if this JVM is too old */
    public static void check() {
        int version = Runtime.version().feature();
        if (version < VERSION_MIN) {
            throw new IllegalStateException("Ottla needs Java " + VERSION_MIN + " or newer, and this is Java " + version
                    + ". Run the program or its tests on a newer JDK, for example with mvn test -Djvm=JDK/bin/java;"
                    + " your own code can stay on Java " + version);
        }
    }
}
