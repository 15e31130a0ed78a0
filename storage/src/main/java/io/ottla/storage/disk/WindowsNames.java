package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Gives other names to the folders of topics such as {@code aux.events}. Windows 10 takes a name for a device if its
 * part before the first dot is one. So that dot is stored as a plus sign, which no topic's name has.
 */
final class WindowsNames {
    private static final String DEVICE = "(?i)(con|prn|aux|nul|com\\d|lpt\\d)";
    private static final Pattern RESERVED = Pattern.compile(DEVICE + "\\..*-.+");
    private static final Pattern ESCAPED = Pattern.compile(DEVICE + "\\+.*-.+");

    private WindowsNames() {}

    /** The absolute path under which {@code disk} has the file or folder. */
    static Path stored(Disk disk, Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        Path stored = absolute.getRoot();
        for (Path part : absolute) {
            String name = part.toString();
            boolean isEscaped = RESERVED.matcher(name).matches() && !isFolder(disk, stored.resolve(name));
            stored = stored.resolve(isEscaped ? name.replaceFirst("\\.", "+") : name);
        }
        return stored;
    }

    /** Windows 11 allows these names, so Kafka or an earlier release may have made such a folder. */
    private static boolean isFolder(Disk disk, Path path) {
        try {
            return disk.stat(path).kind() == Disk.Kind.FOLDER;
        } catch (IOException device) {
            return false;
        }
    }

    /** The name that a stored name stands for. */
    static String shown(String stored) {
        return ESCAPED.matcher(stored).matches() ? stored.replaceFirst("\\+", ".") : stored;
    }
}
