package io.ottla.broker.node.machine;

import io.ottla.broker.config.SettingsException;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Finds the module {@code ottla-s3}. A program with an embedded broker has it on its class path. The distribution has it
 * in the folder {@code s3}, since its many jars would slow down each start.
 */
final class S3Module {
    private S3Module() {}

    static ObjectStore open(StoreSettings.S3 bucket) {
        ClassLoader loader = new URLClassLoader("s3", packedJars(), S3Module.class.getClassLoader());
        return ServiceLoader.load(StoreSettings.S3Provider.class, loader)
                .findFirst()
                .orElseThrow(
                        () -> new SettingsException(bucket + " needs the module ottla-s3: the folder s3 beside lib, or"
                                + " io.ottla:ottla-s3 on the class path of an embedded broker"))
                .open(bucket);
    }

    /** None if the broker runs outside a distribution. */
    private static URL[] packedJars() {
        String own = S3Module.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString();
        List<URL> jars = new ArrayList<>();
        if (own.matches("file:.*/lib/[^/]+[.]jar")) {
            Path folder = Path.of(URI.create(own)).getParent().resolveSibling("s3");
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.jar")) {
                for (Path file : files) {
                    jars.add(file.toUri().toURL());
                }
            } catch (NoSuchFileException missing) {
                // Other programs have a folder "lib" too.
            } catch (IOException refused) {
                throw new SettingsException("the module for S3 cannot be read: " + RefusalReason.of(refused));
            }
        }
        return jars.toArray(URL[]::new);
    }
}
