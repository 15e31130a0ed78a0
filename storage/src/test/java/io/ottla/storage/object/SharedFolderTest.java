package io.ottla.storage.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A broker sees another's objects at once, also on a client of NFS that remembers missing names. */
class SharedFolderTest {
    private static final Path ROOT = Path.of("/mnt/bucket");

    private final Disk server = new SimulatedDisk(1);
    private final Set<Path> rememberedAsMissing = new HashSet<>();
    private final Disk client = (Disk) Proxy.newProxyInstance(
            Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, args) -> call(method, args));
    private final ObjectStore writer = new FolderStore(server, ROOT, new Random(1));
    private final ObjectStore reader = new FolderStore(client, ROOT, new Random(2));

    /** Looks a path up name by name. Opening a folder drops what is remembered of the names in it. */
    private Object call(Method method, Object[] args) throws Throwable {
        Path path = (Path) args[0];
        for (int names = 1; names <= path.getNameCount(); names++) {
            Path step = path.getRoot().resolve(path.subpath(0, names));
            if (rememberedAsMissing.contains(step) || !server.exists(step)) {
                rememberedAsMissing.add(step);
                throw new NoSuchFileException(path.toString());
            }
        }
        if (method.getName().matches("list|names")) {
            rememberedAsMissing.removeIf(name -> name.getParent().equals(path));
        }
        try {
            return method.invoke(server, args);
        } catch (InvocationTargetException failed) {
            throw failed.getCause();
        }
    }

    @Test
    void aNameThatWasMissingIsAskedForAgain() throws IOException {
        writer.put("ottla/owner", ObjectBody.of(new byte[1]));
        assertThat(reader.list("orders/0/")).isEmpty();
        assertThat(reader.find("ottla/topics")).isEmpty();

        writer.put("orders/0/segment", ObjectBody.of(new byte[1]));
        writer.put("ottla/topics", ObjectBody.of(new byte[1]));

        assertThat(reader.list("orders/0/")).hasSize(1);
        assertThat(reader.find("ottla/topics")).isPresent();
    }
}
