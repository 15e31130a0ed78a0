package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.Map;

/**
 * A file before it is linked.
 *
 * @param lines the line of each declaration, by its name within the package; of each import, by its quoted path
 */
public record Draft(FileDescriptorProto file, Map<String, Integer> lines) {

    public static Draft withoutLines(FileDescriptorProto file) {
        return new Draft(file, Map.of());
    }

    /** Returns the error for a declaration. The problem is a clause that follows its name. */
    public InvalidSchemaException fault(String fullName, String problem) {
        String name = Names.within(file.getPackage(), fullName);
        return faultAt(name, name + problem);
    }

    public InvalidSchemaException importFault(String path, String problem) {
        String quoted = Literals.quoted(path);
        return faultAt(quoted, "the import " + quoted + problem);
    }

    private InvalidSchemaException faultAt(String key, String message) {
        return lines.containsKey(key) ? Tokens.faultIn(lines.get(key), message) : new InvalidSchemaException(message);
    }
}
