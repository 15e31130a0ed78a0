package io.ottla.inventory;

import java.util.Optional;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/** An instruction with the class and the method that it belongs to. */
record Instruction(ClassNode type, MethodNode method, AbstractInsnNode node) {
    /** Returns another instruction of the same method. */
    Instruction sibling(AbstractInsnNode other) {
        return new Instruction(type, method, other);
    }

    /** Returns the string constant that the instruction loads or concatenates, with {@code {}} for each variable. */
    Optional<String> text() {
        if (node instanceof LdcInsnNode load && load.cst instanceof String constant) {
            return Optional.of(constant);
        }
        if (node instanceof InvokeDynamicInsnNode call && call.name.equals("makeConcatWithConstants")) {
            return Optional.of(((String) call.bsmArgs[0]).replaceAll("[\\x01\\x02]", "{}"));
        }
        return Optional.empty();
    }

    /** Returns the outermost class without its package, so that a row survives a move to another package. */
    String className() {
        return simpleName(type);
    }

    static String simpleName(ClassNode type) {
        return type.name.replaceAll(".*/|\\$.*", "");
    }

    /** Returns the place as in a stack trace, such as {@code kafka.server.KafkaApis.handle:160}. */
    String place() {
        AbstractInsnNode earlier = node;
        while (earlier != null && !(earlier instanceof LineNumberNode)) {
            earlier = earlier.getPrevious();
        }
        String line = earlier instanceof LineNumberNode number ? ":" + number.line : "";
        return type.name.replace('/', '.') + "." + method.name + line;
    }
}
