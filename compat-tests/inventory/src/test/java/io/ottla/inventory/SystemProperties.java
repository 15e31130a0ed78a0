package io.ottla.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds the system properties and the environment variables that code reads. */
final class SystemProperties {
    /** The name for a read of all properties or variables, and for a name that is known only at run time. */
    static final String ANY = "*";

    private static final Map<String, String> KINDS_BY_READER = Map.of(
            "java/lang/System.getProperty", "property",
            "java/lang/System.getProperties", "property",
            "java/lang/Boolean.getBoolean", "property",
            "java/lang/Integer.getInteger", "property",
            "java/lang/Long.getLong", "property",
            "scala/sys/package$.props", "property",
            "java/lang/System.getenv", "variable",
            "scala/sys/package$.env", "variable");

    private SystemProperties() {}

    /** Returns a rule such as {@code OperatingSystem property:os.name} for each read. */
    static List<Rule> readIn(TextFlow flow) {
        List<Rule> rules = new ArrayList<>();
        for (Instruction call : flow.calls()) {
            MethodInsnNode method = (MethodInsnNode) call.node();
            String kind = KINDS_BY_READER.get(method.owner + "." + method.name);
            if (kind != null) {
                List<String> names = flow.textsOf(flow.operand(call, 0)).stream()
                        .map(constant -> constant.text().orElseThrow())
                        .toList();
                for (String name : names.isEmpty() ? List.of(ANY) : names) {
                    rules.add(new Rule(call.className() + " " + kind + ":" + name, call.place(), ""));
                }
            }
        }
        return rules;
    }
}
