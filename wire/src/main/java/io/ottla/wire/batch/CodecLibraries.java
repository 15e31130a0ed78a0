package io.ottla.wire.batch;

import io.ottla.wire.batch.codec.Codec;
import io.ottla.wire.batch.codec.LegacyLz4;
import io.ottla.wire.batch.codec.SpareLibraries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.UnaryOperator;

/**
 * Loads the libraries of the codecs, or tells why one cannot be used. An embedded broker may lack a jar, and native code
 * may fail to load. Each library has a class of its own here, so that it is loaded once, at its first use.
 */
final class CodecLibraries {
    private static final ClassLoader OWN = CodecLibraries.class.getClassLoader();

    static final class Snappy {
        static final Library LIBRARY = load("snappy", "org.xerial.snappy", "snappy-java", "org.xerial.snappy.Snappy");
        static final Optional<Codec> SPARE = LIBRARY.spare("SnappyCodec");
    }

    static final class Lz4 {
        static final Library LIBRARY = load("lz4", "at.yawk.lz4", "lz4-java", "net.jpountz.lz4.LZ4Factory");
        static final Optional<Codec> SPARE = LIBRARY.spare("Lz4Codec");

        static UnaryOperator<ByteBuffer> legacyFrames() {
            return LIBRARY.<UnaryOperator<ByteBuffer>>spare("LegacyLz4").orElseGet(() -> new LegacyLz4());
        }
    }

    static final class Zstd {
        static final Library LIBRARY = load("zstd", "com.github.luben", "zstd-jni", "com.github.luben.zstd.Zstd");
        static final Optional<Codec> SPARE = LIBRARY.spare("ZstdCodec");
    }

    record Library(ClassLoader loader, Optional<String> problem) {
        /** Makes an object of the package of codecs, if this library is a {@linkplain SpareLibraries spare copy}. */
        @SuppressWarnings("unchecked")
        private <T> Optional<T> spare(String simpleName) {
            if (loader == OWN) {
                return Optional.empty();
            }
            try {
                Class<?> type = loader.loadClass(Codec.class.getPackageName() + "." + simpleName);
                return Optional.of((T) type.getConstructor().newInstance());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private CodecLibraries() {}

    /** Initialises a class of the library, which loads the native code that the library cannot work without. */
    private static Library load(String codec, String group, String artifact, String className) {
        try {
            ClassLoader loader = loaderOf(artifact, className);
            Class.forName(className, true, loader);
            return new Library(loader, Optional.empty());
        } catch (ClassNotFoundException e) {
            return unusable(codec + " records need " + group + ":" + artifact + " on the broker's class path");
        } catch (VirtualMachineError e) {
            throw e;
        } catch (IOException | Error e) {
            // Not only LinkageError: snappy-java has an error of its own.
            String cause = e.toString().lines().findFirst().orElseThrow();
            return unusable("the broker cannot load the native code for " + codec + " (" + cause
                    + "); start it with -Djava.io.tmpdir=FOLDER, for a writable folder that is not mounted noexec");
        }
    }

    private static Library unusable(String problem) {
        return new Library(OWN, Optional.of(problem));
    }

    private static ClassLoader loaderOf(String artifact, String className) throws ClassNotFoundException, IOException {
        try {
            Class.forName(className, false, OWN);
            return OWN;
        } catch (ClassNotFoundException missing) {
            return ServiceLoader.load(SpareLibraries.class, OWN)
                    .findFirst()
                    .orElseThrow(() -> missing)
                    .open(artifact)
                    .orElseThrow(() -> missing);
        }
    }
}
