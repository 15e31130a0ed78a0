package io.ottla.storage.disk.sim;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The tree of names of a {@link SimulatedDisk}, with the rules of its {@link Platform}. */
final class Volume implements Disk {
    private static final Pattern ILLEGAL_ON_WINDOWS =
            Pattern.compile("(?i)(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?|.*[<>:\"|?*\\\\].*|.*[. ]");

    private final SimulatedDisk disk;
    private final Folder root;
    private final Platform platform;
    private final TreeSet<Path> locks = new TreeSet<>();

    Volume(SimulatedDisk disk, Folder root, Platform platform) {
        this.disk = disk;
        this.root = root;
        this.platform = platform;
    }

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        Folder folder = parent(file);
        String name = name(file);
        Optional<Object> found = folder.find(name);
        boolean isNew = found.isEmpty();
        if (mode == Mode.CREATE || (mode == Mode.WRITE && !isNew)) {
            disk.checkWritable("write", file);
        }
        if (mode == Mode.CREATE && isNew) {
            checkNewName(name, file);
            disk.begin(Operation.CREATE, file, () -> folder.put(name, new Inode(disk.nowMs())));
        }
        return new SimulatedFile(disk, file, found.orElse("") instanceof Inode known ? known : inode(file));
    }

    private void checkNewName(String name, Path path) throws IOException {
        if (platform == Platform.WINDOWS && ILLEGAL_ON_WINDOWS.matcher(name).matches()) {
            throw new FileSystemException(path.toString(), null, "Windows does not allow the name " + name);
        }
        disk.checkRoomFor(name, path);
    }

    private void checkRenameOnWindows(Path from, Path to) throws IOException {
        boolean isTaken = find(to).filter(node -> node instanceof Folder || Folder.isInUse(node))
                .isPresent();
        if (isTaken || (find(from).orElseThrow() instanceof Folder folder && Folder.isInUse(folder))) {
            throw new NoPermissionException("rename", from, null);
        }
    }

    @Override
    public List<String> list(Path folder) throws IOException {
        return folder(folder).list();
    }

    @Override
    public Entry stat(Path path) throws IOException {
        return switch (find(path).orElse("")) {
            case Folder folder -> new Entry(Kind.FOLDER, 0, 0);
            case Inode inode -> new Entry(Kind.FILE, inode.size(), inode.modifiedMs());
            default -> Entry.MISSING;
        };
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.checkWritable("rename", from);
        disk.checkWritable("rename", to);
        Folder folder = parent(from);
        Folder target = parent(to);
        if (find(from).isEmpty()) {
            throw new NoSuchFileException(from.toString());
        }
        if (find(to).isEmpty()) {
            checkNewName(name(to), from);
        }
        if (platform == Platform.WINDOWS) {
            checkRenameOnWindows(from, to);
        }
        disk.begin(Operation.RENAME, from, () -> folder.rename(name(from), target, name(to)));
    }

    @Override
    public boolean delete(Path path) throws IOException {
        Optional<Object> node = find(path);
        if (node.isEmpty()) {
            return false;
        }
        disk.checkWritable("delete", path);
        if (node.get() instanceof Folder folder && !folder.isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        Folder parent = parent(path);
        disk.begin(Operation.DELETE, path, () -> parent.remove(name(path)));
        return true;
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        Folder at = root;
        for (Path part : folder.toAbsolutePath()) {
            String name = part.toString();
            Folder parent = at;
            if (parent.find(name).isEmpty()) {
                disk.checkWritable("create", folder);
                checkNewName(name, folder);
                disk.begin(Operation.CREATE, folder, () -> parent.put(name, parent.emptyLikeThis()));
            }
            at = (Folder) parent.find(name).orElseThrow();
        }
    }

    @Override
    public void forceDirectory(Path folder) throws IOException {
        Folder forced = folder(folder);
        disk.begin(Operation.FORCE, folder, forced::force);
    }

    @Override
    public Space space(Path folder) {
        return disk.space(folder);
    }

    @Override
    public Optional<String> cacheId(Path file) {
        return disk.cacheId(file);
    }

    @Override
    public Optional<AutoCloseable> lock(Path file) throws IOException {
        open(file, Mode.CREATE).close();
        return locks.add(file) ? Optional.of(() -> locks.remove(file)) : Optional.empty();
    }

    /** Splits the text of the path, which costs much less than its iterator. */
    private Optional<Object> find(Path path) {
        String text = path.toAbsolutePath().toString();
        Object at = root;
        int from = text.indexOf(File.separatorChar) + 1;
        while (from < text.length()) {
            if (!(at instanceof Folder folder)) {
                return Optional.empty();
            }
            int separator = text.indexOf(File.separatorChar, from);
            int to = separator < 0 ? text.length() : separator;
            Optional<Object> next = folder.find(text.substring(from, to));
            if (next.isEmpty()) {
                return next;
            }
            at = next.get();
            from = to + 1;
        }
        return Optional.of(at);
    }

    private Folder folder(Path path) throws IOException {
        if (find(path).orElse("") instanceof Folder folder) {
            return folder;
        }
        throw new NoSuchFileException(path.toString());
    }

    /** The file of this name, or those in this folder at any depth. */
    Stream<Inode> filesAt(Path path) {
        return find(path).stream()
                .flatMap(node -> node instanceof Folder folder ? folder.files() : Stream.of((Inode) node));
    }

    Inode inode(Path path) throws IOException {
        if (find(path).orElse("") instanceof Inode inode) {
            return inode;
        }
        throw new NoSuchFileException(path.toString());
    }

    private Folder parent(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent == null) {
            throw new IOException("the root has no name to change");
        }
        return folder(parent);
    }

    private static String name(Path path) {
        String text = path.toString();
        return text.substring(text.lastIndexOf(File.separatorChar) + 1);
    }
}
