package io.ottla.inventory;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * For each instruction of one method, the instructions that may have made its operands. Variables and casts are
 * transparent: in {@code String s = "a"; f(s);}, the operand of the call comes from the constant.
 */
final class Operands extends SourceInterpreter {
    /** Stands for the caller as the maker of a parameter. The receiver, if there is one, has the position 0. */
    static final class Parameter extends VarInsnNode {
        final int position;

        Parameter(int variable, int position) {
            super(Opcodes.ALOAD, variable);
            this.position = position;
        }
    }

    private final Map<AbstractInsnNode, List<? extends SourceValue>> operands = new LinkedHashMap<>();
    private int parameterCount;

    private Operands() {
        super(Opcodes.ASM9);
    }

    static Operands in(String className, MethodNode method) {
        Operands operands = new Operands();
        try {
            new Analyzer<>(operands).analyze(className, method);
        } catch (AnalyzerException e) {
            throw new IllegalArgumentException("Cannot analyse " + className + "." + method.name, e);
        }
        return operands;
    }

    /** Returns the makers of each operand. Dead code has no operands. */
    List<Set<AbstractInsnNode>> of(AbstractInsnNode instruction) {
        return operands.getOrDefault(instruction, List.of()).stream()
                .map(value -> value.insns)
                .toList();
    }

    /** Returns the instructions whose first operand comes from the maker, such as the calls on a new builder. */
    List<AbstractInsnNode> usersOf(AbstractInsnNode maker) {
        List<AbstractInsnNode> users = new ArrayList<>();
        operands.forEach((user, values) -> {
            if (!values.isEmpty() && values.getFirst().insns.contains(maker)) {
                users.add(user);
            }
        });
        return users;
    }

    @Override
    public SourceValue newParameterValue(boolean isInstanceMethod, int variable, Type type) {
        return new SourceValue(type.getSize(), new Parameter(variable, parameterCount++));
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
        return value;
    }

    @Override
    public SourceValue unaryOperation(AbstractInsnNode instruction, SourceValue value) {
        operands.put(instruction, List.of(value));
        return instruction.getOpcode() == Opcodes.CHECKCAST ? value : super.unaryOperation(instruction, value);
    }

    @Override
    public SourceValue binaryOperation(AbstractInsnNode instruction, SourceValue first, SourceValue second) {
        operands.put(instruction, List.of(first, second));
        return super.binaryOperation(instruction, first, second);
    }

    @Override
    public SourceValue ternaryOperation(
            AbstractInsnNode instruction, SourceValue array, SourceValue index, SourceValue element) {
        operands.put(instruction, List.of(array, index, element));
        return super.ternaryOperation(instruction, array, index, element);
    }

    @Override
    public SourceValue naryOperation(AbstractInsnNode instruction, List<? extends SourceValue> values) {
        operands.put(instruction, List.copyOf(values));
        return super.naryOperation(instruction, values);
    }
}
