package io.ottla.inventory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Follows a value backwards to the string constants that it may be made of: through concatenations, builders,
 * parameters, results, lambdas and fields. A method of a library, such as {@code String.format} or
 * {@code Optional.of}, is taken to pass on all its operands. The search ignores which call has led into a method, so
 * it errs towards finding too much.
 */
final class TextFlow {
    /** The types of the values that are followed. With all types, nearly each value would lead to each other. */
    private static final Pattern CARRIES_TEXT =
            Pattern.compile("\\[?L(java/lang/(String|StringBuilder|CharSequence|Object)"
                    + "|java/util/(Optional|function/Supplier)|scala/(Option|Function0));");

    private final Bytecode code;
    private final List<Instruction> calls = new ArrayList<>();
    private final Map<MethodNode, Operands> operandsByMethod = new HashMap<>();

    /** By member: the instructions that call it, capture values for it as a lambda, or assign to it as a field. */
    private final Map<String, List<Instruction>> suppliers = new HashMap<>();

    /** By method: its return instructions, with those of the methods that override it. */
    private final Map<String, List<Instruction>> returns = new HashMap<>();

    TextFlow(Bytecode code) {
        this.code = code;
        code.instructions().forEach(this::index);
    }

    private void index(Instruction instruction) {
        AbstractInsnNode node = instruction.node();
        if (node instanceof MethodInsnNode) {
            calls.add(instruction);
        }
        if (node.getOpcode() == Opcodes.ARETURN) {
            namesOf(instruction).forEach(name -> add(returns, name, instruction));
        } else if (node.getOpcode() != Opcodes.GETFIELD && node.getOpcode() != Opcodes.GETSTATIC) {
            membersUsedBy(node).forEach(member -> add(suppliers, member, instruction));
        }
    }

    private static void add(Map<String, List<Instruction>> index, String member, Instruction instruction) {
        index.computeIfAbsent(member, absent -> new ArrayList<>()).add(instruction);
    }

    /** Returns the names by which the instruction's method can be called: that of its class and those of supertypes. */
    private List<String> namesOf(Instruction instruction) {
        MethodNode method = instruction.method();
        return declarations(instruction.type().name, method.name, method.desc);
    }

    private List<String> membersUsedBy(AbstractInsnNode node) {
        if (node instanceof MethodInsnNode call) {
            return declarations(call.owner, call.name, call.desc).stream()
                    .limit(1)
                    .toList();
        }
        if (node instanceof InvokeDynamicInsnNode call
                && call.bsmArgs.length > 1
                && call.bsmArgs[1] instanceof Handle lambda) {
            return declarations(lambda.getOwner(), lambda.getName(), lambda.getDesc());
        }
        return node instanceof FieldInsnNode field ? List.of(field.owner + "." + field.name) : List.of();
    }

    /** Returns the declarations of a method in the class and its supertypes, the nearest first. */
    private List<String> declarations(String className, String name, String descriptor) {
        List<String> declarations = new ArrayList<>();
        for (ClassNode type : code.withSupertypes(className)) {
            if (type.methods.stream().anyMatch(method -> method.name.equals(name) && method.desc.equals(descriptor))) {
                declarations.add(type.name + "." + name + descriptor);
            }
        }
        return declarations;
    }

    /** Returns all calls of methods and constructors. */
    List<Instruction> calls() {
        return calls;
    }

    /** Returns the makers of the call's arguments that can carry text, without the receiver. */
    List<Instruction> textArguments(Instruction call) {
        String descriptor =
                call.node() instanceof MethodInsnNode method ? method.desc : ((InvokeDynamicInsnNode) call.node()).desc;
        Type[] types = Type.getArgumentTypes(descriptor);
        int firstArgument = operands(call).of(call.node()).size() - types.length;
        List<Instruction> makers = new ArrayList<>();
        for (int i = 0; i < types.length; i++) {
            if (carriesText(types[i].getDescriptor())) {
                makers.addAll(operand(call, firstArgument + i));
            }
        }
        return makers;
    }

    /** Returns the instructions that may have made the operand at this position. */
    List<Instruction> operand(Instruction user, int position) {
        List<Set<AbstractInsnNode>> operands = operands(user).of(user.node());
        return position < 0 || position >= operands.size()
                ? List.of()
                : operands.get(position).stream().map(user::sibling).toList();
    }

    /** Returns the instructions with a {@link Instruction#text} that flows into the results of the makers. */
    List<Instruction> textsOf(List<Instruction> makers) {
        Set<Instruction> seen = new HashSet<>(makers);
        Deque<Instruction> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            inputsOf(open.pop()).stream().filter(seen::add).forEach(open::push);
        }
        return seen.stream().filter(maker -> maker.text().isPresent()).toList();
    }

    private List<Instruction> inputsOf(Instruction maker) {
        List<Instruction> inputs = new ArrayList<>(addedTo(maker));
        AbstractInsnNode node = maker.node();
        if (node instanceof Operands.Parameter parameter) {
            find(suppliers, namesOf(maker)).forEach(call -> inputs.addAll(operand(call, parameter.position)));
        } else if (node instanceof FieldInsnNode field && carriesText(field.desc)) {
            int position = field.getOpcode() == Opcodes.GETSTATIC ? 0 : 1;
            find(suppliers, membersUsedBy(field)).forEach(assignment -> inputs.addAll(operand(assignment, position)));
        } else if (node instanceof MethodInsnNode call && membersUsedBy(call).isEmpty()) {
            inputs.addAll(passedOnByLibrary(maker, call));
        } else if (node instanceof MethodInsnNode call && describesFailure(call)) {
            inputs.addAll(resultsOf(call));
        } else if (node instanceof InvokeDynamicInsnNode) {
            inputs.addAll(maker.text().isPresent() ? textArguments(maker) : resultsOf(node));
        }
        return inputs;
    }

    /** An object's {@code toString} describes the object, even inside an error text. */
    private static boolean describesFailure(MethodInsnNode call) {
        return carriesText(Type.getReturnType(call.desc).getDescriptor()) && !call.name.equals("toString");
    }

    private List<Instruction> resultsOf(AbstractInsnNode call) {
        return find(returns, membersUsedBy(call)).stream()
                .flatMap(result -> operand(result, 0).stream())
                .toList();
    }

    private List<Instruction> passedOnByLibrary(Instruction maker, MethodInsnNode call) {
        List<Instruction> inputs = new ArrayList<>();
        for (int position = 0; position < operands(maker).of(call).size(); position++) {
            inputs.addAll(operand(maker, position));
        }
        return inputs;
    }

    /** Returns what the method puts into a new builder, collection or array. */
    private List<Instruction> addedTo(Instruction maker) {
        int opcode = maker.node().getOpcode();
        boolean isChained = maker.node() instanceof MethodInsnNode call && call.name.equals("append");
        if (opcode != Opcodes.NEW && opcode != Opcodes.ANEWARRAY && !isChained) {
            return List.of();
        }
        List<Instruction> added = new ArrayList<>();
        for (AbstractInsnNode user : operands(maker).usersOf(maker.node())) {
            if (user.getOpcode() == Opcodes.AASTORE) {
                added.addAll(operand(maker.sibling(user), 2));
            } else if (user instanceof MethodInsnNode call
                    && membersUsedBy(call).isEmpty()) {
                added.add(maker.sibling(call));
            }
        }
        return Collections.unmodifiableList(added);
    }

    private static List<Instruction> find(Map<String, List<Instruction>> index, List<String> members) {
        return members.stream()
                .flatMap(member -> index.getOrDefault(member, List.of()).stream())
                .toList();
    }

    private static boolean carriesText(String descriptor) {
        return CARRIES_TEXT.matcher(descriptor).matches();
    }

    private Operands operands(Instruction instruction) {
        return operandsByMethod.computeIfAbsent(
                instruction.method(), method -> Operands.in(instruction.type().name, method));
    }
}
