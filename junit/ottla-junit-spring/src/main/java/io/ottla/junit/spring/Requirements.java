package io.ottla.junit.spring;

import org.springframework.util.ClassUtils;

/** Tells a project whose Java or Spring is too old what to do. This module is compiled for Java 17, so it loads there. */
final class Requirements {
    private static final int JAVA_MIN = 25;

    private Requirements() {}

    /** True from Spring Boot 3 on. A class is the sign, since a repackaged jar has no version. */
    static boolean hasSpring6() {
        return ClassUtils.isPresent("org.springframework.aot.AotDetector", Requirements.class.getClassLoader());
    }

    static void check() {
        if (!hasSpring6()) {
            throw new IllegalStateException("@EmbeddedOttla needs Spring Boot 3.1 or newer, so register a static"
                    + " OttlaExtension instead, and pass its bootstrapServers() to Spring with @DynamicPropertySource");
        }
        if (Runtime.version().feature() < JAVA_MIN) {
            throw new IllegalStateException("Ottla needs Java 25 or newer, so run the tests on such a JDK, for example"
                    + " with mvn test -Djvm=JDK/bin/java; your own code can stay on Java 17");
        }
    }
}
