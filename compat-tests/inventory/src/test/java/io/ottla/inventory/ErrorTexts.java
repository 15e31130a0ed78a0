package io.ottla.inventory;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the texts that flow into exceptions and into the error messages of responses. */
final class ErrorTexts {
    /** The methods that take an error text. {@code ApiError} ends as the names of exceptions do. */
    private static final Pattern TAKES_ERROR_TEXT = Pattern.compile(".*(Exception|Error)\\.<init>"
            + "|.*\\.set\\w*(ErrorMessage|StatusDetail)"
            + "|.*/Errors\\.(<init>|exception)"
            + "|scala/Predef\\$\\.require");

    private static final Pattern PLACEHOLDERS_AND_PUNCTUATION = Pattern.compile("(%[\\d.$,]*[a-z]|[^a-z0-9])+");

    /** Kafka 3.9 was compiled for Java 8, where each piece between two variables is a constant of its own. */
    private static final int PIECES_MAX = 12;

    private ErrorTexts() {}

    /** Returns the error texts of two words or more that the older release has in none of its classes. */
    static List<Rule> newSince(Bytecode older, TextFlow flow) {
        List<Instruction> arguments = new ArrayList<>();
        for (Instruction call : flow.calls()) {
            MethodInsnNode method = (MethodInsnNode) call.node();
            if (TAKES_ERROR_TEXT.matcher(method.owner + "." + method.name).matches()) {
                arguments.addAll(flow.textArguments(call));
            }
        }
        Set<String> olderTexts = allTexts(older);
        List<Rule> rules = new ArrayList<>();
        for (Instruction constant : flow.textsOf(arguments)) {
            String text = constant.text().orElseThrow();
            String words = words(text);
            if (text.strip().contains(" ") && words.contains(" ") && !olderTexts.contains(words)) {
                rules.add(new Rule(constant.className() + " " + hash(words), constant.place(), text));
            }
        }
        return rules;
    }

    /** Returns the words of each constant, and of each run of constants that follow each other in a method. */
    private static Set<String> allTexts(Bytecode code) {
        Set<String> texts = new HashSet<>();
        List<String> pieces = new ArrayList<>();
        MethodNode method = null;
        for (Instruction instruction : code.instructions()) {
            String words = instruction.text().map(ErrorTexts::words).orElse("");
            if (words.isEmpty()) {
                continue;
            }
            if (instruction.method() != method) {
                method = instruction.method();
                pieces.clear();
            }
            pieces.add(words);
            for (int first = Math.max(0, pieces.size() - PIECES_MAX); first < pieces.size(); first++) {
                texts.add(String.join(" ", pieces.subList(first, pieces.size())));
            }
        }
        return texts;
    }

    /** Returns only the words, so that {@code "No topic %s."} and {@code "no topic " + name} are the same text. */
    private static String words(String text) {
        return PLACEHOLDERS_AND_PUNCTUATION
                .matcher(text.toLowerCase(Locale.ROOT))
                .replaceAll(" ")
                .strip();
    }

    private static String hash(String words) {
        CRC32 crc = new CRC32();
        crc.update(words.getBytes(UTF_8));
        return "%08x".formatted(crc.getValue());
    }
}
