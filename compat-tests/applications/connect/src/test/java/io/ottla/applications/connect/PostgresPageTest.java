package io.ottla.applications.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.OnBothTargets;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Types the commands of {@code docs/postgres.md}, and compares the copies with the table. */
class PostgresPageTest extends OnBothTargets {
    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");
    private static final String ROWS = """
            insert into customers values
              (1, 'null', null, null, null),
              (2, '', '', 0, '2030-01-31 14:30:00.123456+01'),
              (9007199254740993, 'say "hi", O''Neil; bye', E'one\\ntwo\\r\\n\\\\. three\\r', -12.50, '1999-12-31Z'),
              (4, '=1+1', U&' \\00e4\\+01F600 ', 99999999.99, null),
              (5, E'\\\\N', E'\\t{"a": 1}', 1.20, null)""";

    @TempDir
    private Path folder;

    @TempDir
    private Path ofPostgres;

    private int port;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void aTableComesBackUnchanged() throws Exception {
        List<String> blocks = BLOCK.matcher(Files.readString(Installation.root().resolve("docs/postgres.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).hasSize(4);
        Map<String, String> plugins = Map.of(
                "plugin.path",
                Path.of("target/debezium").toAbsolutePath().toString(),
                "plugin.discovery",
                "service_load");
        try (Postgres postgres = new Postgres(ofPostgres);
                Worker worker = Worker.of(target, uniqueTopic("postgres"), folder, plugins)) {
            port = postgres.port();
            type("psql -d postgres -c 'create database shop'");
            type(blocks.get(0));
            query(ROWS);

            type(blocks.get(1));
            assertThat(rowsOf("customers_copy")).hasSize(5).isEqualTo(rowsOf("customers"));

            worker.start();
            for (String block : blocks.subList(2, 4)) {
                type(block.replace("5432", String.valueOf(port)).replace("localhost:8083", worker.url()));
            }
            worker.awaitRunning("from-shop");
            worker.awaitRunning("to-shop");
            worker.await("the rows", () -> rowsOf("customers_live").equals(rowsOf("customers")));
            query("delete from customers where id = 4; update customers set note = null where id = 2");
            worker.await("the changes", () -> rowsOf("customers_live").equals(rowsOf("customers")));
        }
    }

    private List<String> rowsOf(String table) {
        return query("select to_json(each) from " + table + " each order by id").lines();
    }

    private ToolResult query(String sql) {
        return type("psql --no-align --tuples-only -v ON_ERROR_STOP=1 <<'END'\n" + sql + "\nEND");
    }

    private ToolResult type(String commands) {
        List<String> command = List.of(
                "env",
                "-u",
                "OTTLA_PROFILE",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "XDG_CONFIG_HOME=" + folder,
                "LAUNCHER=" + Installation.ottlaHome().resolve("bin/ottla"),
                "PGHOST=127.0.0.1",
                "PGPORT=" + port,
                "PGUSER=connect",
                "PGDATABASE=shop",
                "bash",
                "-ec",
                "ottla() { sh \"$LAUNCHER\" \"$@\" --bootstrap-server " + target.bootstrap() + "; }\n" + commands);
        ToolResult result = ToolProcess.run(command, null, Duration.ofMinutes(5));
        assertThat(result.exitCode()).as(result::toString).isZero();
        return result;
    }
}
