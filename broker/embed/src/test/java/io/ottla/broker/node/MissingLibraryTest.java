package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.SettingsBridge;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * An application that embeds the broker may lack one of the broker's libraries. The start then fails halfway, and must
 * remove its temporary folder.
 */
class MissingLibraryTest {

    @Test
    void aStartWithoutALibraryLeavesNoTemporaryFolder() throws ReflectiveOperationException {
        Class<?> type = new WithoutPcollections().loadClass("io.ottla.broker.config.Settings");
        Object settings = type.getMethod("embedded").invoke(null);
        Object config = type.getClassLoader()
                .loadClass(SettingsBridge.class.getName())
                .getMethod("unwrap", type)
                .invoke(null, settings);
        Object storage = config.getClass().getMethod("storage").invoke(config);
        List<?> folders = (List<?>) storage.getClass().getMethod("logDirs").invoke(storage);
        Class<?> ottla = type.getClassLoader().loadClass("io.ottla.broker.Ottla");

        assertThatThrownBy(() -> ottla.getMethod("start", type).invoke(null, settings))
                .hasRootCauseInstanceOf(ClassNotFoundException.class);

        assertThat((Path) folders.getFirst()).doesNotExist();
    }

    /** Loads the broker's classes again, as if the library pcollections were missing. */
    private static final class WithoutPcollections extends ClassLoader {
        WithoutPcollections() {
            super(MissingLibraryTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("org.pcollections.")) {
                throw new ClassNotFoundException(name);
            }
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null || !name.startsWith("io.ottla.")) {
                return loaded == null ? super.loadClass(name, resolve) : loaded;
            }
            try (InputStream code = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = code.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
