package io.ottla.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds the levels of Kafka's features, and the code that depends on a level of {@code metadata.version}. */
final class Versions {
    private static final String METADATA_VERSION = "org/apache/kafka/server/common/MetadataVersion";
    private static final String FEATURE_VERSION = "org/apache/kafka/server/common/FeatureVersion";

    /** The methods that name versions in order to list them, or to define the levels of other features. */
    private static final Set<String> LISTS_OF_VERSIONS = Set.of("<clinit>", "$values");

    private Versions() {}

    /** Returns a rule such as {@code GroupVersion level:GV_1} for each level of each feature. */
    static List<Rule> levels(Bytecode code) {
        List<Rule> rules = new ArrayList<>();
        for (ClassNode type : code.classes()) {
            if (type.name.equals(METADATA_VERSION) || type.interfaces.contains(FEATURE_VERSION)) {
                for (FieldNode field : type.fields) {
                    if ((field.access & Opcodes.ACC_ENUM) != 0) {
                        String name = Instruction.simpleName(type) + " level:" + field.name;
                        rules.add(new Rule(name, type.name.replace('/', '.'), ""));
                    }
                }
            }
        }
        return rules;
    }

    /**
     * Returns a rule such as {@code MetadataVersion gate:isElrSupported:IBP_4_0_IV1} for each version that a method
     * names, and for each gate on which another method of {@code MetadataVersion} builds.
     */
    static List<Rule> gates(Bytecode code) {
        List<Rule> rules = new ArrayList<>();
        for (Instruction instruction : code.instructions()) {
            String condition = conditionOf(instruction);
            if (!condition.isEmpty() && !LISTS_OF_VERSIONS.contains(instruction.method().name)) {
                String name = instruction.className() + " gate:" + instruction.method().name + ":" + condition;
                rules.add(new Rule(name, instruction.place(), ""));
            }
        }
        return rules;
    }

    private static String conditionOf(Instruction instruction) {
        if (instruction.node() instanceof FieldInsnNode field
                && field.owner.equals(METADATA_VERSION)
                && field.name.matches("IBP_\\d.*")) {
            return field.name;
        }
        if (instruction.node() instanceof MethodInsnNode call
                && instruction.type().name.equals(METADATA_VERSION)
                && call.name.matches("is\\w+Supported")) {
            return call.name;
        }
        return "";
    }
}
