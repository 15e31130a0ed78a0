package io.ottla.bridge;

import io.ottla.broker.text.Distribution;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The class loader of all plug-ins. A JVM has only one, since Kafka registers its SASL mechanisms for the whole JVM.
 *
 * <p>In the distribution, plug-ins see Kafka's jars and libraries. They share the broker's SLF4J, and its libraries for
 * compression, whose native code only one class loader can have. A program that embeds the broker brings Kafka's classes
 * itself. Its plug-ins share its class path.
 */
public final class PluginLoader extends URLClassLoader {
    private static final String BRIDGE = "io.ottla.bridge.kafka.";
    private static final String KAFKA = "org/apache/kafka/common/Configurable.class";
    private static final List<String> SHARED = List.of(
            "io.ottla.bridge.",
            "io.ottla.controller.",
            "io.ottla.wire.",
            "org.slf4j.",
            "com.github.luben.zstd.",
            "org.xerial.snappy.",
            "net.jpountz.");
    private static final int FOLDER_DEPTH = 4;
    private static final ClassLoader OF_BROKER = PluginLoader.class.getClassLoader();

    static {
        registerAsParallelCapable();
    }

    static final PluginLoader INSTANCE = new PluginLoader(OF_BROKER.getResource(KAFKA) != null);

    /** Tells why a checkout lacks Kafka's jars. */
    private final Optional<String> failedBuild;

    private PluginLoader(boolean isEmbedded) {
        super("plugins", new URL[0], isEmbedded ? OF_BROKER : getPlatformClassLoader());
        failedBuild = Distribution.build("tools");
        List<Path> tools = List.of();
        if (!isEmbedded) {
            addURL(PluginPath.own());
            tools = Distribution.folder("tools")
                    .map(folder -> PluginPath.jarsIn(folder, 1))
                    .orElse(tools);
        }
        // As in Kafka, a library on CLASSPATH replaces Kafka's. The bridge needs its own release of Kafka, though.
        add(tools.stream()
                .filter(jar -> jar.getFileName().toString().startsWith("kafka"))
                .toList());
        add(PluginPath.entriesOf(System.getenv().getOrDefault("CLASSPATH", "")));
        add(tools);
        PluginPath.plugins().ifPresent(plugins -> add(PluginPath.jarsIn(plugins, FOLDER_DEPTH)));
    }

    private void add(List<Path> entries) {
        try {
            for (Path entry : entries) {
                addURL(entry.toUri().toURL());
            }
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        boolean isShared = !name.startsWith(BRIDGE) && SHARED.stream().anyMatch(name::startsWith);
        return isShared ? OF_BROKER.loadClass(name) : super.loadClass(name, resolve);
    }

    public static Bridge bridge() {
        try {
            return (Bridge)
                    INSTANCE.loadClass(BRIDGE + "KafkaBridge").getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Tells the user why the class that a key names cannot be loaded; empty if it can. Runs none of its code. */
    public static Optional<String> obstacle(String key, String className) {
        String named = key + " names the class " + className;
        if (INSTANCE.failedBuild.isPresent()) {
            return Optional.of(named + ", but " + INSTANCE.failedBuild.get());
        }
        String place = PluginPath.plugins()
                .map(folder -> "into " + folder + ", or on CLASSPATH")
                .orElse("on the class path");
        try {
            INSTANCE.loadClass(className);
            return Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.of(named + ", which is missing: check the name, and put its jar " + place);
        } catch (NoClassDefFoundError e) {
            return Optional.of(named + ", which needs " + e.getMessage() + ": put the jar with that class " + place);
        } catch (LinkageError | SecurityException e) {
            return Optional.of(named + ", which cannot be loaded: " + e.getMessage());
        }
    }
}
