package io.ottla.embedded;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The jar has only some packages of Bouncy Castle. Tests that these are all that Ottla's classes can reach. */
class ReducedLibrariesTest {
    private static final Pattern CLASS_NAME = Pattern.compile("io/ottla/shaded/org/bouncycastle/[\\w/$]+");

    @Test
    void eachReachableClassOfBouncyCastleIsInTheJar() throws IOException {
        try (JarFile jar = new JarFile(Application.JAR.toFile())) {
            Deque<JarEntry> unread = new ArrayDeque<>(jar.stream()
                    .filter(entry -> entry.getName().matches("io/ottla/broker/.*class"))
                    .toList());
            Set<String> reached = new HashSet<>();
            while (!unread.isEmpty()) {
                for (String file : classFilesNamedBy(unread.remove(), jar)) {
                    if (reached.add(file) && jar.getJarEntry(file) != null) {
                        unread.add(jar.getJarEntry(file));
                    }
                }
            }

            assertThat(reached).filteredOn(file -> jar.getEntry(file) == null).isEmpty();
        }
    }

    private static List<String> classFilesNamedBy(JarEntry entry, JarFile jar) throws IOException {
        try (InputStream bytes = jar.getInputStream(entry)) {
            return CLASS_NAME
                    .matcher(new String(bytes.readAllBytes(), ISO_8859_1))
                    .results()
                    .map(name -> name.group() + ".class")
                    .toList();
        }
    }
}
