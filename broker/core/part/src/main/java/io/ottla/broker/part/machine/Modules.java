package io.ottla.broker.part.machine;

import io.ottla.broker.config.SettingsException;
import io.ottla.broker.text.Distribution;
import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Finds optional modules. A program with an embedded broker has them on its class path. The distribution has each in a
 * folder of its own, since their jars would slow down each start.
 */
public final class Modules {
    private Modules() {}

    /**
     * Returns the providers of a service. A checkout may first build them, so no I/O loop or shard may ask.
     *
     * @param user what needs the module, for the message
     * @throws SettingsException if there is none
     */
    public static <T> List<T> find(Class<T> service, String folder, String artifact, String user) {
        ClassLoader loader = new URLClassLoader(folder, packedJars(folder), Modules.class.getClassLoader());
        List<T> found = ServiceLoader.load(service, loader).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
        if (found.isEmpty()) {
            throw new SettingsException(user + " needs the module " + artifact + ": the folder " + folder
                    + " beside lib, or io.ottla:" + artifact + " on the class path of an embedded broker");
        }
        return found;
    }

    /**
     * Brings a module's folder up to date, if the broker runs from a checkout.
     *
     * @throws SettingsException if the build fails
     */
    public static void build(String folder) {
        Optional<String> failure = Distribution.build(folder);
        if (failure.isPresent()) {
            throw new SettingsException(failure.get());
        }
    }

    /** None if the broker runs outside a distribution. */
    private static URL[] packedJars(String name) {
        build(name);
        List<URL> jars = new ArrayList<>();
        Optional<Path> folder = Distribution.folder(name);
        if (folder.isPresent()) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.get(), "*.jar")) {
                for (Path file : files) {
                    jars.add(file.toUri().toURL());
                }
            } catch (NoSuchFileException missing) {
                // Other programs have a folder "lib" too.
            } catch (IOException refused) {
                throw new SettingsException(
                        "the folder " + name + " beside lib cannot be read: " + RefusalReason.of(refused));
            }
        }
        return jars.toArray(URL[]::new);
    }
}
