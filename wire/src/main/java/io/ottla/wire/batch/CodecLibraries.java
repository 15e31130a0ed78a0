package io.ottla.wire.batch;

import java.util.Optional;

/**
 * Tells why the library of a codec cannot be used. An embedded broker may lack a jar, and native code may fail to load.
 * Each library has a class of its own here, so that it is loaded once, at its first use.
 */
final class CodecLibraries {
    static final class Snappy {
        static final Optional<String> PROBLEM =
                load("snappy", "org.xerial.snappy:snappy-java", "org.xerial.snappy.Snappy");
    }

    static final class Lz4 {
        static final Optional<String> PROBLEM = load("lz4", "at.yawk.lz4:lz4-java", "net.jpountz.lz4.LZ4Factory");
    }

    static final class Zstd {
        static final Optional<String> PROBLEM = load("zstd", "com.github.luben:zstd-jni", "com.github.luben.zstd.Zstd");
    }

    private CodecLibraries() {}

    /** Initialises a class of the library, which loads the native code that the library cannot work without. */
    private static Optional<String> load(String codec, String artifact, String className) {
        try {
            Class.forName(className);
            return Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.of(codec + " records need " + artifact + " on the broker's class path");
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Error e) {
            // Not only LinkageError: snappy-java has an error of its own.
            String cause = e.toString().lines().findFirst().orElseThrow();
            return Optional.of("the broker cannot load the native code for " + codec + " (" + cause
                    + "); start it with -Djava.io.tmpdir=FOLDER, for a writable folder that is not mounted noexec");
        }
    }
}
