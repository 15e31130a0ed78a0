package io.ottla.inventory;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What the verdicts of a checkout can point to: its tests, and its page of differences. */
final class Evidence {
    private static final Set<String> FOLDERS_WITHOUT_TESTS = Set.of(".git", "target", "node_modules", "main");

    /** Fewer words than these neither find one line of a page nor give a reason. */
    private static final int WORDS_MIN = 3;

    private final Map<String, List<Path>> sourcesByFileName = new HashMap<>();
    private final String differences;

    Evidence(Path checkout) throws IOException {
        differences = Files.readString(checkout.resolve("docs/differences.md"));
        Files.walkFileTree(checkout, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                boolean isSkipped = !folder.equals(checkout)
                        && FOLDERS_WITHOUT_TESTS.contains(folder.getFileName().toString());
                return isSkipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sourcesByFileName
                        .computeIfAbsent(file.getFileName().toString(), name -> new ArrayList<>())
                        .add(file);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Returns what is wrong with the row's verdict. */
    Optional<String> faultOf(Row row) throws IOException {
        String[] words = row.evidence().split(" +", -1);
        return switch (row.verdict()) {
            case "test" -> unless(hasTest(words[0]), "no such test");
            case "differs" ->
                unless(words.length >= WORDS_MIN, "the phrase is too short")
                        .or(() -> unless(differences.contains(row.evidence()), "not in docs/differences.md"));
            case "unmet" -> unless(words.length >= WORDS_MIN, "no reason");
            default -> Optional.of("no verdict");
        };
    }

    private static Optional<String> unless(boolean holds, String fault) {
        return holds ? Optional.empty() : Optional.of(fault);
    }

    private boolean hasTest(String classAndMethod) throws IOException {
        String[] names = classAndMethod.split("#", -1);
        if (names.length != 2) {
            return false;
        }
        // The annotation, and then the method before any other method has ended.
        Pattern test = Pattern.compile(
                "@\\w*Test\\w*\\b(?:(?!\\n    }\\n).)*?\\s" + Pattern.quote(names[1]) + "\\(", Pattern.DOTALL);
        for (Path source : sourcesByFileName.getOrDefault(names[0] + ".java", List.of())) {
            if (test.matcher(Files.readString(source)).find()) {
                return true;
            }
        }
        return false;
    }
}
