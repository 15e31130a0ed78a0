package io.ottla.embedded;

import io.ottla.wire.batch.codec.Codec;
import io.ottla.wire.batch.codec.SpareLibraries;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Loads the jars that lie beside this class. They go to the temporary folder, as their native code does. */
public final class PackedCodecs implements SpareLibraries {
    @Override
    public Optional<ClassLoader> open(String artifact) throws IOException {
        URL packed = PackedCodecs.class.getResource(artifact + ".jar");
        if (packed == null) {
            return Optional.empty();
        }
        Path jar = Files.createTempFile(artifact + "-", ".jar");
        jar.toFile().deleteOnExit();
        try (InputStream in = packed.openStream();
                OutputStream out = Files.newOutputStream(jar)) {
            in.transferTo(out);
        }
        return Optional.of(new CodecLoader(artifact, jar.toUri().toURL()));
    }

    /** Defines the codecs again, since those of its parent cannot see the jar. Their interfaces stay the parent's. */
    private static final class CodecLoader extends URLClassLoader {
        CodecLoader(String name, URL jar) {
            super(name, new URL[] {jar}, Codec.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(Codec.class.getPackageName()) || name.startsWith(Codec.class.getName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? defineAgain(name) : loaded;
        }

        private Class<?> defineAgain(String name) throws ClassNotFoundException {
            try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] code = in.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException unreadable) {
                throw new ClassNotFoundException(name, unreadable);
            }
        }
    }
}
