package io.ottla.embedded;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * A step of the build, and no part of the jar. It marks the jar's classes as those of Java 17, because JDK 17 refuses to
 * compile a test against a class with a higher version.
 *
 * <p>The format of class files is the same in Java 25, so only the number in their header changes. The code still
 * needs the library of Java 25, which {@link io.ottla.broker.config.RequiredJava} checks.
 */
public final class MarkForJava17 {
    private static final int MAJOR_VERSION_POSITION = 6;
    private static final short JAVA_17 = 61;
    private static final short JAVA_25 = 69;

    private MarkForJava17() {}

    /** @param arguments the jar, which is replaced */
    public static void main(String[] arguments) throws IOException {
        Path jar = Path.of(arguments[0]);
        Path marked = Path.of(arguments[0] + ".new");
        try (ZipFile in = new ZipFile(jar.toFile());
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(marked)))) {
            for (ZipEntry entry : Collections.list(in.entries())) {
                ZipEntry copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(copy);
                try (InputStream content = in.getInputStream(entry)) {
                    out.write(marked(entry.getName(), content.readAllBytes()));
                }
            }
        }
        Files.move(marked, jar, StandardCopyOption.REPLACE_EXISTING);
    }

    private static byte[] marked(String name, byte[] content) {
        if (name.endsWith(".class")) {
            ByteBuffer header = ByteBuffer.wrap(content);
            if (header.getShort(MAJOR_VERSION_POSITION) == JAVA_25) {
                header.putShort(MAJOR_VERSION_POSITION, JAVA_17);
            }
        }
        return content;
    }
}
