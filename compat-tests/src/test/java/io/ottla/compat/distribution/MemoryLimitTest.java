package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the launcher finds the memory limit of its container or service, in a copy of the kernel's files. */
class MemoryLimitTest {
    @ParameterizedTest
    @CsvSource({
        "0::/, memory.max=1000, 1000",
        "0::/, memory.max=max, ''",
        "0::/a/b, a/b/memory.max=3000 a/memory.max=2000 c/memory.max=1000, 2000",
        "0::/a/b, a/b/memory.max=1000 a/memory.max=2000, 1000",
        "4:memory:/docker/1f, memory/memory.limit_in_bytes=1000, 1000",
        "4:memory:/, memory/memory.limit_in_bytes=9223372036854771712, ''"
    })
    void theLowestLimitCounts(String group, String files, String limit, @TempDir Path folder) throws IOException {
        Path own = Files.writeString(folder.resolve("cgroup"), "1:cpu:/\n" + group + "\n");
        for (String file : files.split(" ", -1)) {
            String[] nameAndText = file.split("=", -1);
            Path path = folder.resolve(nameAndText[0]);
            Files.createDirectories(path.getParent());
            Files.writeString(path, nameAndText[1] + "\n");
        }
        String script = "set -eu; . \"$0\"; find_memory_limit \"$@\"; printf '<%s>' \"$memory_limit\"";
        String part = Installation.ottlaHome().resolve("bin/launcher/memory").toString();
        List<String> command = List.of("sh", "-c", script, part, own.toString(), folder.toString());

        assertThat(ToolProcess.run(command, null, ServerScripts.AT_MOST).text()).isEqualTo("<" + limit + ">");
    }
}
