package io.ottla.tools;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.ottla.broker.text.option.WrongUseException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which settings Kafka's tools find in a file that Notepad or PowerShell has saved. */
class SettingsCopyTest {
    private static final String SETTINGS = "security.protocol=SSL\r\nssl.key.password=Müller\r\n";

    @TempDir
    private Path folder;

    private String save(String text, Charset encoding) throws IOException {
        return Files.writeString(folder.resolve("client.properties"), text, encoding)
                .toString();
    }

    private static String fileForTool(String option, String file) {
        return SettingsCopy.withoutByteOrderMark(List.of(option, file)).getLast();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, --command-config", "UTF-16LE, --command-config", "UTF-16BE, --config-file"})
    void aToolReadsAFileInTheEncodingOfItsByteOrderMark(String encoding, String option) throws IOException {
        String file = save(Character.toString(0xfeff) + SETTINGS, Charset.forName(encoding));

        assertThat(Utils.loadProps(fileForTool(option, file)))
                .containsOnly(entry("security.protocol", "SSL"), entry("ssl.key.password", "Müller"));
    }

    @Test
    void utf16WithoutAByteOrderMarkIsRefused() throws IOException {
        String file = save(SETTINGS, UTF_16LE);

        assertThatThrownBy(() -> fileForTool("--command-config", file))
                .isInstanceOf(WrongUseException.class)
                .hasMessageContainingAll(file, "line 1 has a zero byte");
    }

    @Test
    void aFileInKafkasEncodingNeedsNoCopy() throws IOException {
        String file = save(SETTINGS, ISO_8859_1);

        assertThat(fileForTool("--command-config", file)).isEqualTo(file);
    }
}
