package io.ottla.formats.protobuf.syntax;

import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.HashMap;
import java.util.Map;

/** Reads the names that a file declares, and remembers their lines. A scope is a name within the package. */
final class Declarations {
    private final Map<String, Integer> lines = new HashMap<>();
    private final Tokens tokens;
    private final Budget budget;

    Declarations(Tokens tokens, Budget budget) {
        this.tokens = tokens;
        this.budget = budget;
    }

    /** @param what the thing that is declared, with its article */
    String name(String scope, String what) throws InvalidSchemaException {
        int line = tokens.line();
        return add(scope, tokens.word("the name of " + what), line);
    }

    String add(String scope, String name, int line) {
        budget.count(Budget.Part.DRAFT);
        lines.put(budget.keep(Names.join(scope, name)), line);
        return name;
    }

    /** Returns false if the file imports this path already. */
    boolean addImport(String path) {
        Budget.checkLength(path.length());
        return lines.putIfAbsent(Literals.quoted(path), tokens.line()) == null;
    }

    void countCopy(int characters) {
        budget.copy(characters);
    }

    Map<String, Integer> lines() {
        return lines;
    }
}
