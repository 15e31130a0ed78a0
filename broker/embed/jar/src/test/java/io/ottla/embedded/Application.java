package io.ottla.embedded;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The class path of an application: the built jar, and only the named packages of the test's own libraries. */
final class Application extends URLClassLoader {
    static final Path JAR = Path.of("target/ottla-broker.jar");

    private final List<String> libraries;

    Application(String... libraries) throws IOException {
        super(new URL[] {JAR.toUri().toURL()}, getPlatformClassLoader());
        this.libraries = List.of(libraries);
    }

    record Broker(AutoCloseable ottla) implements AutoCloseable {
        Object get(String method) throws ReflectiveOperationException {
            return ottla.getClass().getMethod(method).invoke(ottla);
        }

        @Override
        public void close() throws Exception {
            ottla.close();
        }
    }

    void add(Path jar) throws IOException {
        addURL(jar.toUri().toURL());
    }

    Broker start(Path data, Map<String, String> keys) throws ReflectiveOperationException {
        Map<String, String> all =
                new HashMap<>(Map.of("listeners", "PLAINTEXT://localhost:0", "log.dirs", data.toString()));
        all.putAll(keys);
        Class<?> type = loadClass("io.ottla.broker.config.Settings");
        Object builder = type.getMethod("builder", Map.class).invoke(null, all);
        Object settings = builder.getClass().getMethod("build").invoke(builder);
        return new Broker((AutoCloseable)
                loadClass("io.ottla.broker.Ottla").getMethod("start", type).invoke(null, settings));
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return libraries.stream().anyMatch(name::startsWith)
                ? Application.class.getClassLoader().loadClass(name)
                : super.findClass(name);
    }
}
