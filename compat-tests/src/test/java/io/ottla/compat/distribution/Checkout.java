package io.ottla.compat.distribution;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/**
 * A checkout with the real launcher, and without sources. A script stands in for Maven, and copies the jars of the
 * distribution. Another stands in for Java, and prints its arguments. Files in the top folder steer them:
 *
 * <ul>
 *   <li>{@code broken} lets Maven fail, after it has emptied its folders;
 *   <li>{@code held} lets Maven wait;
 *   <li>{@code real} lets Java run each program but the rehearsals.
 * </ul>
 */
record Checkout(Path root) {
    static final Duration AT_MOST = Duration.ofMinutes(2);

    private static final String FOLDERS = "bin jdk/bin wire storage controller package/image"
            + " broker/parent broker/core/text broker/features/schemas/registry broker/node broker/embed"
            + " broker/cli/src broker/cli/tools broker/cli/demo extensions/schema-formats extensions/s3";

    private static final String MAVEN = """
        #!/bin/sh
        while [ "$1" != -pl ]; do shift; done
        case $2 in
          broker) parts='lib s3 schemas demo tools' ;;
          broker/cli) parts=lib ;;
          extensions/schema-formats) parts=schemas ;;
          *) parts=${2##*/} ;;
        esac
        echo "$parts" >> builds
        while [ -e held ]; do sleep 0.05; done
        for part in $parts; do
          to=broker/target/ottla/$part
          rm -rf "$to" && mkdir "$to"
          [ ! -e broken ] || { echo '[ERROR] a semicolon is missing'; exit 1; }
          for file in "$PACKED/$part"/*.jar "$PACKED/$part/classes"; do
            case $file in */ottla-* | */tools/classes) ;; */classes) continue ;; *) [ -e real ] || continue ;; esac
            cp "$file" "$to"
          done
        done
        """;

    private static final String JAVA = """
        #!/bin/sh
        case $3 in */Build.java) shift 3; exec "$REAL_JAVA" -cp "${0%/*}/../classes" Build "$@" ;; esac
        for option; do
          case $option in -XX:AOTCacheOutput=*) echo archive > "${option#*=}"; exit ;; esac
        done
        [ ! -e "${0%/*}/../../real" ] || exec "$REAL_JAVA" -XX:TieredStopAtLevel=1 "$@"
        echo "$@"
        """;

    static Checkout in(Path root) throws IOException {
        for (String folder : FOLDERS.split(" ", -1)) {
            Files.createDirectories(root.resolve(folder));
        }
        Files.createFile(root.resolve("pom.xml"));
        Files.createFile(root.resolve("broker/cli/pom.xml"));
        Files.createFile(root.resolve("builds"));
        Files.copy(Installation.ottlaHome().resolve("tools/classes"), root.resolve("broker/cli/tools/classes"));
        Files.writeString(root.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        Files.writeString(root.resolve("jdk/bin/java"), JAVA).toFile().setExecutable(true);
        Files.writeString(root.resolve("jdk/bin/mvn"), MAVEN).toFile().setExecutable(true);
        String scripts = Installation.root().resolve("bin").toString();
        ToolProcess.run(List.of("cp", "-R", scripts, root.toString()), null, AT_MOST);
        // Java would take a second to compile this at each build.
        ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        scripts,
                        "-d",
                        root + "/jdk/classes",
                        scripts + "/Build.java");
        return new Checkout(root);
    }

    List<String> command(String line) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "-i",
                "PATH=" + root.resolve("jdk/bin") + ":" + System.getenv("PATH"),
                "OTTLA_JAVA_HOME=" + root.resolve("jdk"),
                "REAL_JAVA=" + Installation.java(),
                "PACKED=" + Installation.ottlaHome(),
                "sh",
                root.resolve("bin/ottla").toString()));
        command.addAll(List.of(line.split(" ", -1)));
        return command;
    }

    ToolResult run(String line) {
        return ToolProcess.run(command(line), null, AT_MOST);
    }

    /** For each run of Maven, the folders that it was to fill. */
    List<String> builds() throws IOException {
        return Files.readAllLines(root.resolve("builds"));
    }

    Path touch(String name) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.setLastModifiedTime(Files.writeString(file, "", CREATE, APPEND), FileTime.from(Instant.now()));
    }
}
